package protocol

import (
	"encoding/json"
	"slices"
)

// These are the messages of docs/reference/protocol.md, which has the rules as well.

// About is the answer to the first call. Protocol is 5 if it is left out.
type About struct {
	Protocol int             `json:"protocol"`
	Name     string          `json:"name"`
	Version  string          `json:"version"`
	Can      []string        `json:"can"`
	Options  []string        `json:"options"`
	Contract *Contract       `json:"contract,omitempty"`
	Fixed    map[string]bool `json:"fixed,omitempty"`
	// Settings are the library's own. WriteOrder is how a host may store the parts of one write.
	Settings   []SettingRange `json:"settings,omitempty"`
	WriteOrder string         `json:"writeOrder,omitempty"`

	// Reports has "status", "messages" and "writes", or some of them. An empty list is a black box,
	// and nil stands for all three.
	Reports []string `json:"reports,omitzero"`
	// FailOn is the weakest evidence that fails a test: "outcome", "act" (the default) or "convention".
	FailOn  string   `json:"failOn,omitempty"`
	Waivers []Waiver `json:"waivers,omitempty"`
	Model   *Model   `json:"model,omitempty"`
	// AdapterFiles are patterns such as "*.go" for the adapter's own files, beside the one that
	// calls Run. A panic in them is not blamed on the library.
	AdapterFiles []string `json:"-"`

	Bounds []Bound `json:"bounds,omitempty"`
	Places []Place `json:"places,omitempty"`
	// WantsClock asks for Call.Clock. The kit for goroutines sets it.
	WantsClock bool `json:"wantsClock,omitempty"`
	// IsLibraryFile chooses the frames of stacks. If it is nil, they are all but those of Go, the kit
	// and the adapter.
	IsLibraryFile func(file string) bool `json:"-"`

	// UnseenSyncs names what makes syncs that Folder cannot see, such as "RocksDB".
	UnseenSyncs string `json:"unseenSyncs,omitempty"`
	// CannotCutPower is set by the package sockets, where it sees no syncs.
	CannotCutPower bool `json:"cannotCutPower,omitempty"`
	// Each of the Operations arrives as the call `operate`, with Name and Value.
	Operations []Operation `json:"operations,omitempty"`
	// WantsChoices asks for Call.Choices. The kit for sockets sets it.
	WantsChoices bool `json:"wantsChoices,omitempty"`
	// Added is what random runs of earlier editions leave out.
	Added []Addition `json:"added,omitempty"`
	// With IdenticalSnapshots, all snapshots at one index have the same Data.
	IdenticalSnapshots bool `json:"identicalSnapshots,omitempty"`
	// The rest is set by the kit for sockets. With PatchesFiles, a State may be a patch.
	PatchesFiles  bool     `json:"patchesFiles,omitempty"`
	SyncKeepsName bool     `json:"syncKeepsName,omitempty"`
	RecoveryFiles []string `json:"-"`
	Threads       bool     `json:"threads,omitempty"`
	Server        *Server  `json:"server,omitempty"`
}

// Addition is a setting or a capability that random runs draw only from this Edition on, such as "0.9".
type Addition struct {
	Name    string `json:"name"`
	Edition string `json:"edition"`
}

// Has says whether the adapter reports "status", "messages" or "writes".
func (a *About) Has(report string) bool {
	return a.Reports == nil || slices.Contains(a.Reports, report)
}

// MarshalJSON writes Can and Options as lists, even if they are nil.
func (a About) MarshalJSON() ([]byte, error) {
	type fields About
	about := fields(a)
	about.Can, about.Options = append([]string{}, a.Can...), append([]string{}, a.Options...)
	return json.Marshal(about)
}

// Waiver names a rule that does not apply to the library, and says why that is safe.
type Waiver struct {
	Rule   string `json:"rule"`
	Reason string `json:"reason"`
}

// Bound gives the library more time for a timing rule, in minimum election timeouts.
type Bound struct {
	Rule     string `json:"rule"`
	Timeouts int    `json:"timeouts"`
	Reason   string `json:"reason"`
}

// Place is where a test can pause goroutines.
type Place struct {
	Name  string `json:"name"`
	Where string `json:"where"`
}

// Pause says which goroutines wait at a place: the "next" one, "all" or "none".
type Pause struct {
	Place      string `json:"place"`
	Goroutines string `json:"goroutines"`
}

// Choices say how a node's runtime behaves. They need WantsChoices.
type Choices struct {
	InterleavesIo bool `json:"interleavesIo"`
	SplitsStreams bool `json:"splitsStreams"`
}

// Failing is a call failStorage that is in effect as a node starts.
type Failing struct {
	Access string `json:"access"`
	When   string `json:"when"`
}

// Raised is an injected storage error that the library has got.
type Raised struct {
	Access string `json:"access"`
}

// ShutDown says that the library's shutdown has returned, and how many requests still wait for it.
type ShutDown struct {
	Open int `json:"open"`
}

// Paused is a goroutine that begins to wait at a place, or goes on.
type Paused struct {
	Place string `json:"place"`
	Where string `json:"where"`
	Waits bool   `json:"waits"`
}

// Model limits the faults of random runs to those that the library must tolerate. Excludes can have
// those of docs/reference/protocol.md#fault-model, such as "reordering" and "duplication".
type Model struct {
	Excludes                []string `json:"excludes,omitempty"`
	ClusterSizes            []int    `json:"clusterSizes,omitempty"`
	ElectionTimeoutTicksMin int      `json:"electionTimeoutTicksMin,omitempty"`
}

// SettingRange has the values of a setting that tests may choose. A switch goes from 0 to 1.
type SettingRange struct {
	Name     string `json:"name"`
	Min      int    `json:"min"`
	Max      int    `json:"max"`
	Usual    int    `json:"usual"`
	Shared   bool   `json:"shared,omitempty"`
	Scripted bool   `json:"scripted,omitempty"`
}

// Contract has the choices that Raft leaves open.
type Contract struct {
	Configuration        string `json:"configuration,omitempty"`
	Applies              string `json:"applies,omitempty"`
	RemovedLeader        string `json:"removedLeader,omitempty"`
	RemovedNodes         string `json:"removedNodes,omitempty"`
	IDs                  string `json:"ids,omitempty"`
	Demotions            string `json:"demotions,omitempty"`
	CommitQuorum         string `json:"commitQuorum,omitempty"`
	Joiners              string `json:"joiners,omitempty"`
	FirstEntry           string `json:"firstEntry,omitempty"`
	FirstLeader          string `json:"firstLeader,omitempty"`
	Snapshots            string `json:"snapshots,omitempty"`
	Terms                string `json:"terms,omitempty"`
	RPCTimeout           int    `json:"rpcTimeout,omitempty"`
	HeartbeatsPerTimeout int    `json:"heartbeatsPerTimeout,omitempty"`
}

// Call is one call from the simulator. Each has only some of these fields.
type Call struct {
	Call       string         `json:"call"`
	Protocol   int            `json:"protocol"`
	Node       int            `json:"node"`
	Nodes      []int          `json:"nodes"`
	Count      int            `json:"count"`
	ID         int            `json:"id"`
	Seed       uint64         `json:"seed"`
	Options    Options        `json:"options"`
	Members    Members        `json:"members"`
	Term       uint64         `json:"term"`
	Vote       int            `json:"vote"`
	Commit     uint64         `json:"commit"`
	Snapshot   *Snapshot      `json:"snapshot"`
	Entries    []Entry        `json:"entries"`
	Body       []byte         `json:"body"`
	Data       string         `json:"data"`
	Request    string         `json:"request"`
	To         int            `json:"to"`
	Ticks      int            `json:"ticks"`
	Index      uint64         `json:"index"`
	Arrived    bool           `json:"arrived"`
	State      string         `json:"state"`
	Joins      bool           `json:"joins"`
	Verbose    bool           `json:"verbose"`
	Stacks     bool           `json:"stacks"`
	Force      bool           `json:"force"`
	Lease      bool           `json:"lease"`
	Applied    *Applied       `json:"applied"`
	Settings   []SettingValue `json:"settings"`
	Joint      string         `json:"joint"`
	Limit      int            `json:"limit"`
	Access     string         `json:"access"`
	When       string         `json:"when"`
	Place      string         `json:"place"`
	Goroutines string         `json:"goroutines"`
	Pauses     []Pause        `json:"pauses"`
	Clock      *int64         `json:"clock"`
	Choices    *Choices       `json:"choices"`
	Refused    bool           `json:"refused"`
	Twin       bool           `json:"twin"`
	Digest     string         `json:"digest"`
	IsWhole    bool           `json:"isWhole"`
	Failing    []Failing      `json:"failing"`
	Name       string         `json:"name"`
	Value      int            `json:"value"`

	// SyncKeepsName is in the hello of a rerun that tries whether a failure needs POSIX's stricter rule.
	SyncKeepsName bool        `json:"syncKeepsName"`
	Server        *ServerCall `json:"-"`
}

// Setting is the value of one of the library's own settings in the call start.
func (c *Call) Setting(name string) int {
	for _, setting := range c.Settings {
		if setting.Name == name {
			return setting.Value
		}
	}
	panic("About has no setting " + name)
}

// SettingValue is what a test has chosen for a setting.
type SettingValue struct {
	Name  string `json:"name"`
	Value int    `json:"value"`
}

// Applied is the last entry that a durable state machine has applied.
type Applied struct {
	Index   uint64  `json:"index"`
	Members Members `json:"members"`
}

// Options are the settings of the test. Times are in ticks.
type Options struct {
	ElectionTimeoutTicksMin int    `json:"electionTimeoutTicksMin"`
	ElectionTimeoutTicksMax int    `json:"electionTimeoutTicksMax"`
	HeartbeatTicks          int    `json:"heartbeatTicks"`
	PreVote                 bool   `json:"preVote"`
	CheckQuorum             bool   `json:"checkQuorum"`
	BatchSizeMax            uint64 `json:"batchSizeMax"`
	InflightMax             int    `json:"inflightMax"`
	// These are sent only if About lists them.
	NoOp              bool `json:"noOp"`
	JointConsensus    bool `json:"jointConsensus"`
	BatchEntriesMax   int  `json:"batchEntriesMax"`
	SnapshotChunkSize int  `json:"snapshotChunkSize"`
	LeaseReads        bool `json:"leaseReads"`
	LeaseDriftPercent int  `json:"leaseDriftPercent"`
}

// Members is a cluster configuration. Outgoing is empty unless the configuration is joint.
type Members struct {
	Voters     []int `json:"voters"`
	Outgoing   []int `json:"outgoing,omitempty"`
	Learners   []int `json:"learners,omitempty"`
	StaysJoint bool  `json:"staysJoint,omitempty"`
}

// Entry is a log entry. A configuration entry has Members once it takes effect: when it is written or
// when it is committed, as the contract says.
type Entry struct {
	Index   uint64   `json:"index"`
	Term    uint64   `json:"term"`
	Kind    string   `json:"kind,omitempty"`
	Data    string   `json:"data,omitempty"`
	Members *Members `json:"members,omitempty"`
}

// Snapshot replaces the log up to Index.
type Snapshot struct {
	Index   uint64  `json:"index"`
	Term    uint64  `json:"term"`
	Members Members `json:"members"`
	Data    string  `json:"data"`
	Extra   string  `json:"extra,omitempty"`
}

// Status is a node's Raft state. Vote and Leader are -1 if there is none.
type Status struct {
	Role   string `json:"role"`
	Term   uint64 `json:"term"`
	Vote   int    `json:"vote"`
	Leader int    `json:"leader"`
	Commit uint64 `json:"commit"`
	// Members is the configuration that the node uses, with "reported-configuration" in About.Can.
	Members *Members `json:"members,omitempty"`
}

// Write is what must be stored. Without Term and Vote, those of the newest status are stored. The
// parts happen in the order Snapshot, Taken, Truncate, Entries, Compact.
type Write struct {
	Entries  []Entry   `json:"entries,omitempty"`
	Snapshot *Snapshot `json:"snapshot,omitempty"`
	KeepsLog bool      `json:"keepsLog,omitempty"`
	Taken    *Snapshot `json:"taken,omitempty"`
	Truncate uint64    `json:"truncate,omitempty"`
	Compact  uint64    `json:"compact,omitempty"`
	Term     *uint64   `json:"term,omitempty"`
	Vote     *int      `json:"vote,omitempty"`
	State    string    `json:"state,omitempty"`
	DiskOnly bool      `json:"diskOnly,omitempty"`
	// PartialState is the State that a crash during the write leaves.
	PartialState string `json:"partialState,omitempty"`
	// Digest needs About.Server. It is the same for the same files, whatever their times are.
	Digest        string `json:"digest,omitempty"`
	PartialDigest string `json:"partialDigest,omitempty"`

	isOfFolder bool
}

// MemoryChange is like a Write, but leaves the disk as it is.
type MemoryChange struct {
	Entries  []Entry   `json:"entries,omitempty"`
	Snapshot *Snapshot `json:"snapshot,omitempty"`
	KeepsLog bool      `json:"keepsLog,omitempty"`
	Truncate uint64    `json:"truncate,omitempty"`
	Compact  uint64    `json:"compact,omitempty"`
}

// StoredMembers is a committed configuration that a node uses before it applies its entry again.
type StoredMembers struct {
	Index   uint64  `json:"index"`
	Members Members `json:"members"`
}

// Message goes to another node, which gets Body. The other fields are for checks and diagrams.
type Message struct {
	Kind    string `json:"kind"`
	To      int    `json:"to"`
	Term    uint64 `json:"term"`
	Index   uint64 `json:"index,omitempty"`
	LogTerm uint64 `json:"logTerm,omitempty"`
	Entries int    `json:"entries,omitempty"`
	Commit  uint64 `json:"commit,omitempty"`
	Refused bool   `json:"refused,omitempty"`
	Forced  bool   `json:"forced,omitempty"`
	Body    []byte `json:"body"`
	LogEnd  bool   `json:"logEnd,omitempty"`
	Name    string `json:"name,omitempty"`
	RPC     *RPC   `json:"rpc,omitempty"`
}

// Read is a confirmed ReadIndex.
type Read struct {
	Request string `json:"request"`
	Index   uint64 `json:"index"`
}

// Failed is an earlier call that the library rejects only now. It never takes effect.
type Failed struct {
	Call    string `json:"call"`
	Request string `json:"request"`
	Why     string `json:"why"`
}

// Progress is how far a leader has replicated to one peer.
type Progress struct {
	ID    int    `json:"id"`
	Match uint64 `json:"match"`
	Next  uint64 `json:"next"`
}

// Stack is where the library was at a "send", "store", "apply" or "panic".
type Stack struct {
	At     string  `json:"at"`
	Frames []Frame `json:"frames"`
}

// Frame is one call in a Stack. The innermost comes first.
type Frame struct {
	Function string `json:"function"`
	File     string `json:"file"`
	Line     int    `json:"line"`
}

// Diagnosis has the parts of a Panic that the adapter itself has detected, such as a deadlock.
type Diagnosis struct {
	Kind    string `json:"kind"`
	Message string `json:"message"`
	Place   string `json:"place,omitempty"`
}

// Output is what a node stores, sends and applies after a call.
type Output struct {
	Node               int        `json:"node,omitempty"`
	Status             *Status    `json:"status,omitempty"`
	Write              *Write     `json:"write,omitempty"`
	Messages           []Message  `json:"messages,omitempty"`
	MessagesAfterWrite []Message  `json:"messagesAfterWrite,omitempty"`
	Committed          []Entry    `json:"committed,omitempty"`
	Reads              []Read     `json:"reads,omitempty"`
	Refused            string     `json:"refused,omitempty"`
	Panic              string     `json:"panic,omitempty"`
	StatusAfterWrite   *Status    `json:"statusAfterWrite,omitempty"`
	Failed             []Failed   `json:"failed,omitempty"`
	Progress           []Progress `json:"progress,omitempty"`
	WantsSnapshot      bool       `json:"wantsSnapshot,omitempty"`
	Log                []string   `json:"log,omitempty"`
	View               string     `json:"view,omitempty"`
	TransferAborted    bool       `json:"transferAborted,omitempty"`
	Stopped            string     `json:"stopped,omitempty"`
	// If About lacks "writes", the kit turns Committed into Applied.
	Applied       []string       `json:"applied,omitempty"`
	Restored      *[]string      `json:"restored,omitempty"`
	Confirmed     []string       `json:"confirmed,omitempty"`
	AdapterError  string         `json:"adapterError,omitempty"`
	InKit         bool           `json:"inKit,omitempty"` // The AdapterError is a bug of the kit.
	Stacks        []Stack        `json:"stacks,omitempty"`
	Diagnosis     *Diagnosis     `json:"diagnosis,omitempty"`
	Paused        []Paused       `json:"paused,omitempty"`
	Memory        []MemoryChange `json:"memory,omitempty"`
	StoredMembers *StoredMembers `json:"storedMembers,omitempty"`
	ShutDown      *ShutDown      `json:"shutDown,omitempty"`

	// This needs "start-errors" in About.Can.
	Raised []Raised `json:"raised,omitempty"`

	// The kit fills it in if the node is an Owner.
	Own []OwnValue `json:"own,omitempty"`

	// See Return and Violate.
	Returned   []Returned  `json:"returned,omitempty"`
	Violations []Violation `json:"violations,omitempty"`

	// These need About.Server.
	Raft       *Raft       `json:"raft,omitempty"`
	Answers    []Answer    `json:"answers,omitempty"`
	KillStates []KillState `json:"killStates,omitempty"`
	Unnamed    *string     `json:"unnamed,omitempty"`
	Slow       string      `json:"slow,omitempty"`

	earlier []Output // what came before each StoreSync, with its write
}
