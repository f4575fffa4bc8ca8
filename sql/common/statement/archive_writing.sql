SELECT file FROM ${archives_table} WHERE state = 'writing'
