// The protocol between the nodes of a cluster, in Thrift's compact protocol, framed: each message
// is preceded by its length in four bytes, big-endian.
//
// A node opens two connections to each peer and keeps them: one for protocol messages and one for
// bulk. On each it calls `hello` once, waits for the response, and from then on calls only oneway
// functions, without waiting. The called side sends its keep-alives as `beat` calls on the same
// connection.
namespace java io.quorate.transport.thrift.v1

// The channel of a connection.
enum Lane {
  // Protocol messages: small, urgent.
  MESSAGES = 1
  // Chunks of snapshots: large, not urgent.
  BULK = 2
}

struct Hello {
  1: string cluster
  2: i32 sender
  // The node that the caller wants to reach; 0 in the response.
  3: i32 receiver
  // The two halves of a UUID.
  4: i64 incarnationHigh
  5: i64 incarnationLow
  6: string engine
  7: i32 protocolVersion
  8: i32 payloadBytesMax
  // The interval between the sender's keep-alives.
  9: i32 keepaliveMillis
  10: Lane lane
}

struct Answer {
  // The greeting of the called node.
  1: Hello hello
  // Why the caller is refused; absent if it is not. The connection ends after a refusal.
  2: optional string refusal
}

struct Item {
  1: i32 group
  2: i32 generation
  3: i32 kind
  4: binary payload
}

// Up to 4,096 envelopes that are sent together. Cluster, sender and receiver are those of the
// handshake.
struct Batch {
  1: list<Item> items
}

// A batch, compressed.
struct Packed {
  // The size of the batch before compression.
  1: i32 plainBytes
  // A Batch in the compact protocol, compressed by Zstandard.
  2: binary zstd
}

// The calls that the called side receives.
service PeerService {
  // The first frame of a connection; at most 1,024 bytes.
  Answer hello(1: Hello hello)
  oneway void deliver(1: Batch batch)
  oneway void deliverPacked(1: Packed packed)
  // A keep-alive of the caller. Unless `asked` is 0, it is also a ping: the called side echoes the
  // number, which measures the round trip.
  oneway void beat(1: i64 asked)
}

// The calls that the caller receives.
service CallerService {
  // A keep-alive of the called side. Echoes the latest ping once; otherwise `asked` is 0.
  oneway void beat(1: i64 asked)
}
