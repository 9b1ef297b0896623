//! What the adapters for all versions of openraft share. `crate::version` has the rest.

pub mod members;
pub mod network;
pub mod node;
pub mod store;
pub mod translate;

use whitewater::*;

/// What is true of every version.
pub fn hello() -> Hello {
    use Can::{Campaign, Changes, JointConsensus, Learners, Reads};
    Hello {
        can: vec![Campaign, Changes, JointConsensus, Learners, Reads, Can::Snapshots],
        options: vec![Setting::ElectionTimeoutTicksMax, Setting::BatchEntriesMax],
        fixed: Fixed { joint_consensus: Some(true), ..Fixed::default() },
        contract: Contract {
            configuration: Some(MembersCount::Append),
            removed_leader: Some(RemovedLeader::StepsDownLater),
            ids: Some(Ids::NeverReused),
            joiners: Some(Joiners::Empty),
            snapshots: Some(Snapshots::Library),
            terms: Some(Terms::Mapped),
            rpc_timeout: Some(2),
            ..Contract::default()
        },
        ..Hello::new("openraft", env!("CARGO_PKG_VERSION"))
    }
}
