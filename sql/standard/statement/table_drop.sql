SELECT 'DROP TABLE ' || @quoted(?1)
