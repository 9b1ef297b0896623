module mutation

go 1.27
