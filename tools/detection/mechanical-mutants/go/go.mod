module mutation

go 1.22
