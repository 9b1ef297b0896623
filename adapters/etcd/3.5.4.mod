module whitewater/etcd

go 1.27

require (
	go.etcd.io/etcd/raft/v3 v3.5.4
	go.etcd.io/raft/v3 v3.0.0
	whitewater v0.0.0
)

require (
	github.com/gogo/protobuf v1.3.2 // indirect
	github.com/golang/protobuf v1.5.4 // indirect
	google.golang.org/protobuf v1.36.12 // indirect
)

replace (
	go.etcd.io/raft/v3 => ./3.5.4
	whitewater => ../go
)
