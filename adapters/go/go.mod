module whitewater

go 1.27
