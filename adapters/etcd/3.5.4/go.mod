module go.etcd.io/raft/v3

go 1.27

require go.etcd.io/etcd/raft/v3 v3.5.4
