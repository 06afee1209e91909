//! A map on OpenRaft. Its arguments are its ID, its own address, and the addresses of the nodes 1, 2, 3 and so on.
//! Clients and peers send a `Request` as a line of JSON, and get an `Answer`.
use futures_util::{Stream, TryStreamExt};
use openraft::alias::{EntryOf, LogIdOf, SnapshotMetaOf, SnapshotOf, StoredMembershipOf, VoteOf};
use openraft::errors::{RPCError, ReplicationClosed, StreamingError, Unreachable};
use openraft::network::{RPCOption, RaftNetworkFactory, v2::RaftNetworkV2};
use openraft::raft::*;
use openraft::storage::{EntryResponder, IOFlushed, LogState, RaftLogReader, RaftLogStorage, RaftSnapshotBuilder, RaftStateMachine, Snapshot};
use openraft::{Config, EmptyNode, EntryPayload, ReadPolicy, SnapshotPolicy, async_runtime::WatchReceiver};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock, Mutex, mpsc};
use std::{error::Error, fmt::Debug, fs, io, io::Write, ops::RangeBounds, time::Duration};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::signal::unix::{SignalKind, signal};

// A command is `[key, old, new]` in JSON. It has no condition if `old` is null.
openraft::declare_raft_types!(C: D = Value, R = bool, Node = EmptyNode);
type Node = Raft<C, Machine>;
type Map = BTreeMap<String, Value>;
type Answer<T> = Result<T, String>;
static ADDRESSES: LazyLock<Vec<String>> = LazyLock::new(|| std::env::args().skip(3).collect());

/// A value in a file. One thread replaces the whole file after each change, atomically and in the order of the changes.
#[derive(Clone)]
struct Durable<T>(Arc<Mutex<T>>, mpsc::Sender<(Vec<u8>, Box<dyn FnOnce(io::Result<()>) + Send>)>);

impl<T: Default + Serialize + DeserializeOwned> Durable<T> {
    async fn open(name: &'static str) -> io::Result<Self> {
        let value = if fs::exists(name)? { serde_json::from_slice(&fs::read(name)?)? } else { T::default() };
        let (sender, changes) = mpsc::channel();
        let this = Self(Arc::new(Mutex::new(value)), sender);
        let replace = move |bytes: Vec<u8>| {
            let mut file = fs::File::create(format!("{name}.new"))?;
            file.write_all(&bytes)?;
            file.sync_all()?;
            fs::rename(format!("{name}.new"), name)?;
            fs::File::open(".")?.sync_all()
        };
        std::thread::spawn(move || changes.into_iter().for_each(|(bytes, done)| done(replace(bytes))));
        // The last process may have ended before it synced the folder.
        this.save(|_| ()).await.map(|_| this)
    }
    fn submit(&self, change: impl FnOnce(&mut T), done: impl FnOnce(io::Result<()>) + Send + 'static) {
        let mut value = self.0.lock().unwrap();
        change(&mut value);
        self.1.send((serde_json::to_vec(&*value).unwrap(), Box::new(done))).unwrap();
    }
    async fn save(&self, change: impl FnOnce(&mut T)) -> io::Result<()> {
        let (sender, result) = tokio::sync::oneshot::channel();
        self.submit(change, |result| _ = sender.send(result));
        result.await.unwrap()
    }
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct Log { vote: Option<VoteOf<C>>, committed: Option<LogIdOf<C>>, purged: Option<LogIdOf<C>>, entries: Vec<EntryOf<C>> }

impl RaftLogReader<C> for Durable<Log> {
    async fn try_get_log_entries<R: RangeBounds<u64> + Clone + Debug + Send>(&mut self, range: R) -> io::Result<Vec<EntryOf<C>>> {
        Ok(self.0.lock().unwrap().entries.iter().filter(|entry| range.contains(&entry.log_id.index)).cloned().collect())
    }
    async fn read_vote(&mut self) -> io::Result<Option<VoteOf<C>>> { Ok(self.0.lock().unwrap().vote) }
}

impl RaftLogStorage<C> for Durable<Log> {
    type LogReader = Self;
    async fn get_log_reader(&mut self) -> Self { self.clone() }
    async fn get_log_state(&mut self) -> io::Result<LogState<C>> {
        let log = self.0.lock().unwrap();
        Ok(LogState { last_purged_log_id: log.purged, last_log_id: log.entries.last().map(|entry| entry.log_id).or(log.purged) })
    }
    async fn save_vote(&mut self, vote: &VoteOf<C>) -> io::Result<()> { self.save(|log| log.vote = Some(*vote)).await }
    async fn save_committed(&mut self, id: Option<LogIdOf<C>>) -> io::Result<()> { self.save(|log| log.committed = id).await }
    async fn read_committed(&mut self) -> io::Result<Option<LogIdOf<C>>> { Ok(self.0.lock().unwrap().committed) }
    async fn append<I: IntoIterator<Item = EntryOf<C>> + Send>(&mut self, entries: I, flushed: IOFlushed<C>) -> io::Result<()> {
        Ok(self.submit(|log| log.entries.extend(entries), |result| flushed.io_completed(result)))
    }
    async fn truncate_after(&mut self, last: Option<LogIdOf<C>>) -> io::Result<()> {
        self.save(|log| log.entries.retain(|entry| last.is_some_and(|last| entry.log_id.index <= last.index))).await
    }
    async fn purge(&mut self, last: LogIdOf<C>) -> io::Result<()> {
        self.save(|log| { log.purged = Some(last); log.entries.retain(|entry| entry.log_id.index > last.index) }).await
    }
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct State { meta: SnapshotMetaOf<C>, map: Map }

/// The state is in memory. Only its newest snapshot is durable.
#[derive(Clone)]
struct Machine { state: Arc<Mutex<State>>, snapshot: Durable<State> }

impl RaftSnapshotBuilder<C> for Machine {
    type SnapshotData = Map;
    async fn build_snapshot(&mut self) -> io::Result<SnapshotOf<C, Map>> {
        let state = self.state.lock().unwrap().clone();
        self.snapshot.save(|saved| if saved.meta.last_log_id < state.meta.last_log_id { *saved = state.clone() }).await?;
        Ok(Snapshot { meta: state.meta, snapshot: state.map })
    }
}

impl RaftStateMachine<C> for Machine {
    type SnapshotData = Map;
    type SnapshotBuilder = Self;
    async fn applied_state(&mut self) -> io::Result<(Option<LogIdOf<C>>, StoredMembershipOf<C>)> {
        let meta = self.state.lock().unwrap().meta.clone();
        Ok((meta.last_log_id, meta.last_membership))
    }
    async fn apply<S: Stream<Item = io::Result<EntryResponder<C>>> + Unpin + Send>(&mut self, mut entries: S) -> io::Result<()> {
        while let Some((entry, responder)) = entries.try_next().await? {
            let State { meta, map } = &mut *self.state.lock().unwrap();
            meta.last_log_id = Some(entry.log_id);
            let mut matches = true;
            match entry.payload {
                EntryPayload::Blank => (),
                EntryPayload::Membership(members) => meta.last_membership = StoredMembershipOf::<C>::new(meta.last_log_id, members),
                EntryPayload::Normal(command) => {
                    let (key, old, new): (String, Option<Value>, Value) = serde_json::from_value(command)?;
                    matches = old.is_none() || old.as_ref() == map.get(&key);
                    if matches { map.insert(key, new); }
                }
            }
            if let Some(responder) = responder { responder.send(matches) }
        }
        Ok(())
    }
    async fn get_snapshot_builder(&mut self) -> Self {
        Self { state: Arc::new(Mutex::new(self.state.lock().unwrap().clone())), snapshot: self.snapshot.clone() }
    }
    async fn install_snapshot(&mut self, meta: &SnapshotMetaOf<C>, map: Map) -> io::Result<()> {
        let state = State { meta: meta.clone(), map };
        self.snapshot.save(|saved| *saved = state.clone()).await?;
        Ok(*self.state.lock().unwrap() = state)
    }
    async fn get_current_snapshot(&mut self) -> io::Result<Option<SnapshotOf<C, Map>>> {
        let State { meta, map } = self.snapshot.0.lock().unwrap().clone();
        Ok(meta.last_log_id.map(|_| Snapshot { meta, snapshot: map }))
    }
}

/// The messages whose types have changed since the alpha releases.
#[cfg(not(feature = "alpha"))]
mod wire {
    use super::*;
    pub type Appended = AppendResult<C>;
    pub type Sent = (StreamAppendResult<C>, Option<Vec<LogIdOf<C>>>);
    pub fn send(result: Appended) -> Sent {
        let hint = if let Err(AppendError::Conflict { hint: Some(hint), .. }) = &result { Some(hint.log_ids.clone()) } else { None };
        (result.map_err(Into::into), hint)
    }
    pub fn receive((result, hint): Sent) -> Appended {
        result.map_err(|error| match error {
            StreamAppendError::Conflict(log_id) => AppendError::Conflict { log_id, hint: hint.map(ConflictHint::new) },
            other => other.into(),
        })
    }
    pub fn send_read(read: Linearizer<C>) -> Value { json!([read.node_id(), read.noop_log_id(), read.committed(), read.applied()]) }
    pub fn receive_read((id, noop, committed, applied): (u64, LogIdOf<C>, Option<LogIdOf<C>>, Option<LogIdOf<C>>)) -> Linearizer<C> {
        Linearizer::new(id, noop, committed, applied)
    }
}
#[cfg(feature = "alpha")]
mod wire {
    use super::*;
    pub use std::convert::{identity as send, identity as receive};
    pub type Appended = AppendEntriesResponse<C>;
    pub fn send_read(read: Linearizer<C>) -> Value { json!([read.node_id(), read.read_log_id(), read.applied()]) }
    pub fn receive_read((id, read, applied): (u64, linearizable_read::ReadLogId<C>, Option<LogIdOf<C>>)) -> Linearizer<C> {
        Linearizer::new(id, read, applied)
    }
}
use linearizable_read::Linearizer;

#[derive(Serialize, Deserialize)]
enum Request {
    Append(AppendEntriesRequest<C>), Vote(VoteRequest<C>), PreVote(VoteRequest<C>), Install(VoteOf<C>, State), TakeOver(TransferLeaderRequest<C>),
    AtLeader(Box<Request>), Write(Value), Read(String), Barrier, Transfer(u64), Voters(BTreeSet<u64>, bool), Role, Local,
}

#[derive(Default)]
struct Peer { id: u64, connection: Option<BufReader<TcpStream>> }

impl Peer {
    /// Never retries. It keeps its connection only after a complete answer.
    async fn call<T: DeserializeOwned>(&mut self, request: Request, limit: Duration) -> Result<Answer<T>, Unreachable<C>> {
        let exchange = async {
            let mut connection = match self.connection.take() {
                Some(connection) => connection,
                None => BufReader::new(TcpStream::connect(&ADDRESSES[self.id as usize - 1]).await?),
            };
            let mut line = String::new();
            connection.write_all(format!("{}\n", json!(request)).as_bytes()).await?;
            connection.read_line(&mut line).await?;
            let answer = serde_json::from_str(&line)?;
            self.connection = line.ends_with('\n').then_some(connection);
            io::Result::Ok(answer)
        };
        tokio::time::timeout(limit, exchange).await.unwrap_or_else(|late| Err(late.into())).map_err(|error| Unreachable::new(&error))
    }
    async fn rpc<T: DeserializeOwned>(&mut self, request: Request, option: RPCOption) -> Result<T, Unreachable<C>> {
        self.call(request, option.soft_ttl()).await?.map_err(|error| Unreachable::new(&io::Error::other(error)))
    }
}

impl RaftNetworkFactory<C> for Peer {
    type Network = Self;
    async fn new_client(&mut self, id: u64, _: &EmptyNode) -> Self { Self { id, connection: None } }
}

impl RaftNetworkV2<C> for Peer {
    type SnapshotData = Map;
    async fn append_entries(&mut self, request: AppendEntriesRequest<C>, option: RPCOption) -> Result<wire::Appended, RPCError<C>> {
        Ok(wire::receive(self.rpc(Request::Append(request), option).await?))
    }
    async fn vote(&mut self, request: VoteRequest<C>, option: RPCOption) -> Result<VoteResponse<C>, RPCError<C>> {
        Ok(self.rpc(Request::Vote(request), option).await?)
    }
    async fn pre_vote(&mut self, request: VoteRequest<C>, option: RPCOption) -> Result<VoteResponse<C>, RPCError<C>> {
        Ok(self.rpc(Request::PreVote(request), option).await?)
    }
    async fn transfer_leader(&mut self, request: TransferLeaderRequest<C>, option: RPCOption) -> Result<TransferLeaderResponse<C>, RPCError<C>> {
        Ok(self.rpc(Request::TakeOver(request), option).await?)
    }
    async fn full_snapshot(
        &mut self, vote: VoteOf<C>, sent: SnapshotOf<C, Map>, _: impl Future<Output = ReplicationClosed> + Send + 'static, option: RPCOption,
    ) -> Result<SnapshotResponse<C>, StreamingError<C>> {
        Ok(self.rpc(Request::Install(vote, State { meta: sent.meta, map: sent.snapshot }), option).await?)
    }
}

fn text(error: impl Debug) -> String { format!("{error:?}") }

async fn at_leader<T: DeserializeOwned>(raft: &Node, request: Request) -> Answer<T> {
    let id = raft.current_leader().await.ok_or("NoLeader")?;
    Peer { id, connection: None }.call(request, Duration::from_secs(3)).await.map_err(text)?
}

async fn answer(raft: &Node, machine: &Machine, request: Request) -> Answer<Value> {
    Ok(match request {
        Request::Append(request) => json!(wire::send(raft.append_entries(request).await.map_err(text)?)),
        Request::Vote(request) => json!(raft.vote(request).await.map_err(text)?),
        Request::PreVote(request) => json!(raft.pre_vote(request).await.map_err(text)?),
        Request::Install(vote, State { meta, map }) => json!(raft.install_full_snapshot(vote, Snapshot { meta, snapshot: map }).await.map_err(text)?),
        Request::TakeOver(request) => json!(raft.handle_transfer_leader(request).await.map_err(text)?),
        Request::AtLeader(request) => at_leader(raft, *request).await?,
        Request::Write(command) => json!(raft.client_write(command).await.map_err(text)?.data),
        Request::Barrier => wire::send_read(raft.get_read_linearizer(ReadPolicy::ReadIndex).await.map_err(text)?),
        Request::Read(key) => {
            let read = wire::receive_read(at_leader(raft, Request::Barrier).await?);
            read.try_await_ready(raft, Some(Duration::from_secs(3))).await.map_err(text)?.map_err(|_| "Behind")?;
            json!(machine.state.lock().unwrap().map.get(&key))
        }
        Request::Transfer(id) => json!(raft.trigger().transfer_leader(id).await.map_err(text)?),
        Request::Voters(ids, retain) => json!(raft.change_membership(ids, retain).await.map_err(text)?.log_id),
        Request::Role => json!(text(raft.metrics().borrow_watched().state).to_lowercase()),
        Request::Local => json!(*machine.state.lock().unwrap()),
    })
}

async fn serve(raft: Node, machine: Machine, connection: TcpStream) -> io::Result<()> {
    let mut lines = BufReader::new(connection).lines();
    while let Some(line) = lines.next_line().await? {
        let answer = answer(&raft, &machine, serde_json::from_str(&line)?).await;
        lines.get_mut().write_all(format!("{}\n", json!(answer)).as_bytes()).await?;
    }
    Ok(())
}

/// Makes all nodes voters again, as an operator would. A removed node has kept its log, so it may keep its ID.
async fn restore_voters(raft: &Node, all: &BTreeSet<u64>) -> Answer<()> {
    let missing = all - &raft.voter_ids().collect();
    if !raft.is_leader() || missing.is_empty() { return Ok(()) }
    for id in missing { raft.add_learner(id, EmptyNode {}, true).await.map_err(text)?; }
    raft.change_membership(all.clone(), true).await.map(drop).map_err(text)
}

#[tokio::main(worker_threads = 2)]
async fn main() -> Result<(), Box<dyn Error>> {
    tracing_subscriber::fmt().with_max_level(tracing_subscriber::filter::LevelFilter::WARN).init();
    let mut stop = signal(SignalKind::terminate())?;
    let (id, all) = (std::env::args().nth(1).unwrap().parse()?, BTreeSet::from_iter(1..=ADDRESSES.len() as u64));
    let config = Config {
        heartbeat_interval: 200, election_timeout_min: 600, election_timeout_max: 1200, install_snapshot_timeout: 2000,
        snapshot_policy: SnapshotPolicy::LogsSinceLast(20), max_in_snapshot_log_to_keep: 5, max_payload_entries: 5,
        enable_pre_vote: Some(std::env::var("PRE_VOTE").is_ok()), ..Config::default()
    };
    let machine = Machine { state: Arc::default(), snapshot: Durable::open("snapshot").await? };
    let raft = Node::new(id, Arc::new(config.validate()?), Peer::default(), Durable::<Log>::open("log").await?, machine.clone()).await?;
    if id == 1 && !raft.is_initialized().await? {
        raft.initialize(BTreeMap::from_iter(all.iter().map(|id| (*id, EmptyNode {})))).await?;
    }
    let listener = TcpListener::bind(std::env::args().nth(2).unwrap()).await?;
    let accept = async {
        loop { if let Ok((connection, _)) = listener.accept().await { tokio::spawn(serve(raft.clone(), machine.clone(), connection)); } }
    };
    let operate = async {
        loop {
            tokio::time::sleep(Duration::from_secs(1)).await;
            _ = tokio::time::timeout(Duration::from_secs(3), restore_voters(&raft, &all)).await;
        }
    };
    let wait = raft.wait(None);
    tokio::select! {
        _ = async { tokio::join!(accept, operate) } => unreachable!(),
        _ = wait.metrics(|metrics| metrics.running_state.is_err(), "a fatal error") => Err(text(&raft.metrics().borrow_watched().running_state).into()),
        _ = stop.recv() => Ok(raft.shutdown().await?),
    }
}
