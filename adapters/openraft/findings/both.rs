//! Defects of both versions.

use crate::cluster::{Cluster, Write, settle};

#[tokio::test(start_paused = true)]
async fn a_crash_before_a_snapshot_brings_old_members_back() {
    let cluster = Cluster::new(&[0, 1, 2], &[3, 4, 5]).await;

    // n2 misses a change of the members. n1 confirms its first entry, and then hears nothing.
    cluster.crash(2);
    cluster.change_voters_and_lose_n1(&[0, 1, 3, 4, 5]).await;

    // n1 gets entries that are never committed, and crashes before its commit index is durable.
    cluster.node(1).get().stalls_at = &[Write::Committed];
    cluster.cut(&[(0, 1), (0, 3), (0, 4), (0, 5)]);
    cluster.raft(0).runtime_config().heartbeat(false);
    for _ in 0..3 {
        let leader = cluster.raft(0);
        tokio::spawn(async move { leader.client_write("lost".to_string()).await });
    }
    settle().await;
    cluster.cut(&[(0, 3), (0, 4), (0, 5)]);
    settle().await;
    assert_eq!(cluster.last_index(1), cluster.last_index(0));
    cluster.crash(0);
    cluster.crash(1);

    // The new members go on, and compact their log.
    cluster.elect(3).await;
    assert!(cluster.write(3, "new").await);
    cluster.compact(3).await;

    // n1 truncates its log for their snapshot, and crashes before that is durable.
    cluster.cut(&[(3, 1)]);
    cluster.start(1).await.unwrap();
    cluster.node(1).get().stalls_at = &[Write::Purge, Write::Snapshot];
    cluster.cut(&[]);
    settle().await;
    if cfg!(debug_assertions) {
        // The library asserts that a committed membership is never truncated. A release build goes on.
        assert_eq!(format!("{:?}", cluster.raft(1).is_initialized().await), "Err(Panicked)");
        return;
    }
    cluster.crash(1);

    // Now the old members have a leader too, and both sides confirm writes.
    cluster.cut(&[(3, 1), (1, 3), (1, 4), (1, 5)]);
    cluster.start(1).await.unwrap();
    cluster.start(2).await.unwrap();
    cluster.elect(1).await;
    assert!(cluster.write(1, "old side").await);
    assert!(cluster.write(3, "new side").await);
    assert_eq!(cluster.commands(1), ["old side"]);
    assert_eq!(cluster.commands(3), ["new", "new side"]);
}
