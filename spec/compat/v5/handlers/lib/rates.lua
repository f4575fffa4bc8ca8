return { points = 2, band = 100 }
