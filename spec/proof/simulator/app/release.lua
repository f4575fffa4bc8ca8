-- scripts/simulate writes another number into each copy of the application.
return 1
