//! What the adapters for all versions of openraft share. `crate::version` has the rest.

#[path = "../../locked.rs"]
mod locked;
pub mod members;
pub mod network;
pub mod node;
mod operations;
pub mod settings;
pub mod store;
pub mod translate;

use whitewater::*;

/// What is true of every version.
pub fn hello() -> Hello {
    Hello {
        can: vec![
            Can::Campaign,
            Can::Changes,
            Can::JointConsensus,
            Can::Learners,
            Can::Reads,
            Can::Snapshots,
            Can::SlowApply,
            Can::DurableStateMachine,
            Can::WriteErrors,
            Can::ReadErrors,
            Can::UnreachablePeers,
            Can::LateWriteErrors,
            Can::SnapshotErrors,
            Can::StartErrors,
            Can::Shutdown,
            Can::ReportedConfiguration,
        ],
        settings: settings::ranges(),
        operations: operations::declared(),
        // Entry 0 is in `state`, and a log must not have a hole.
        write_order: Some(WriteOrder::StateFirst),
        options: vec![Setting::ElectionTimeoutTicksMax, Setting::BatchEntriesMax],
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
        protocol: 5,
        fail_on: Some(Evidence::Convention),
        ..Hello::new("openraft", &locked::version_of("openraft"))
    }
}
