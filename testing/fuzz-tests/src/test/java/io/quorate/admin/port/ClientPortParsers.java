package io.quorate.admin.port;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.Guard;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.group.v1.Answer;
import io.quorate.group.v1.AnswerBatch;
import io.quorate.group.v1.CallBatch;
import io.quorate.group.v1.CloseSessionRequest;
import io.quorate.group.v1.FeedRequest;
import io.quorate.group.v1.MembersRequest;
import io.quorate.group.v1.OpenSessionRequest;
import io.quorate.group.v1.QueryRequest;
import io.quorate.group.v1.SubmitRequest;
import io.quorate.runtime.caller.CallerService;
import io.quorate.runtime.caller.Decoding;
import io.quorate.support.session.CallerFailure;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The requests at an application's client port, which go on to a running replica. */
public final class ClientPortParsers {

    private ClientPortParsers() {}

    /** The replica in memory that all inputs share. */
    private static final class Served {
        static final Replica REPLICA = Parser.unrefused(Served::start);
        static final CallerService SERVICE = CallerService.of(REPLICA, Decoding.IN_PLACE, () -> 1);
        static final GroupCalls CALLS = new GroupCalls((group, user) -> SERVICE, 1 << 20);

        private static Replica start() throws InterruptedException {
            Replica replica = Replica.builder(NodeId.of(1), Member.voters("client-port"), Path.of("unused"), new Last())
                    .engine("raft")
                    .transport("inmemory")
                    .storage("memory")
                    .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMillis(50)))
                    .start();
            replica.awaitLeader(Duration.ofMinutes(1));
            return replica;
        }
    }

    private static final class Last extends TypedStateMachine<Long, Long> {
        Last() {
            super(Codec.LONG, Codec.LONG);
            declareQuery(NamedQuery.of("inverse", Codec.LONG, Codec.LONG), number -> 1 / number);
        }

        @Override
        protected Long execute(Long command) {
            return command;
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    /** Each call must get an answer that is no internal error, and the replica must go on. */
    public static Parser batches() {
        return Parser.of(ClientPortParsers::seeds, ClientPortParsers::serve)
                .withExtremes(Parts.hex("7b".repeat(100_000)))
                .withDamagedMax(1_500);
    }

    public static Parser feedRequests() {
        FeedRequest request = FeedRequest.newBuilder()
                .setGroup(1)
                .setAfter(new Position(5, 6) + ".7")
                .build();
        return Parser.of(
                        () -> List.of(Bytes.wrap(request.toByteArray())),
                        bytes -> Served.CALLS.following(
                                "", GroupCalls.feedRequest(ByteString.copyFrom(bytes.toByteArray()))))
                .refusingWith(CallerFailure.class);
    }

    private static List<Bytes> seeds() {
        String session = null;
        while (session == null) {
            session = Served.SERVICE
                    .openSession("", 0)
                    .exceptionally(late -> null)
                    .toCompletableFuture()
                    .join();
        }
        ByteString number = ByteString.copyFromUtf8("7");
        SubmitRequest.Builder submit =
                SubmitRequest.newBuilder().setCommand(number).setKey("k");
        QueryRequest.Builder query =
                QueryRequest.newBuilder().setName("inverse").setArgument(number);
        return List.of(
                batch("Members", MembersRequest.newBuilder().setGroup(0).build()),
                batch(
                        "OpenSession",
                        OpenSessionRequest.newBuilder().setTimeoutMillis(20_000).build()),
                batch(
                        "Submit",
                        submit.build(),
                        submit.setSession(session)
                                .setSequence(3)
                                .setAcknowledged(2)
                                .setOrdered(true)
                                .build()),
                batch(
                        "Query",
                        query.build(),
                        query.setStaleMillis(9).build(),
                        query.setAtLeast(Position.START.toString()).build()),
                batch(
                        "CloseSession",
                        CloseSessionRequest.newBuilder()
                                .setSession("s" + "0".repeat(32))
                                .build()));
    }

    private static Bytes batch(String method, Message... requests) {
        CallBatch.Builder batch = CallBatch.newBuilder();
        for (Message request : requests) {
            batch.addCallsBuilder().setId(7).setMethod(method).setRequest(request.toByteString());
        }
        return Bytes.wrap(batch.build().toByteArray());
    }

    private static List<Answer> serve(Bytes batch) throws InterruptedException {
        BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
        PortMemory memory = new PortMemory(64 << 20, connection -> {});
        Guard guard = new Guard(Optional.empty(), AdminAccess.CLOSED, "", Instant::now);
        CallerEnd caller = new CallerEnd(memory.transportReady(Attributes.EMPTY));
        ServedStream stream = new ServedStream(
                new ServedCall.Port(Served.CALLS, guard, new RefusalLog(), memory, loop::add), caller, new Metadata());
        stream.onMessage(batch.toByteArray());
        stream.onHalfClose();
        while (caller.status == null) {
            Optional.ofNullable(loop.poll(1, TimeUnit.MINUTES))
                    .orElseThrow(() -> new AssertionError("a call has no answer"))
                    .run();
        }
        if (Served.REPLICA.failure().isPresent()
                || caller.answers.stream()
                        .anyMatch(each -> each.getFailure().getCode().equals("INTERNAL"))) {
            throw new AssertionError(Served.REPLICA.failure() + ", after " + caller.answers);
        }
        return Parser.required(Optional.of(caller.answers).filter(all -> caller.status.isOk()));
    }

    private static final class CallerEnd extends ServerCall<byte[], byte[]> {
        private final Attributes connection;
        private final List<Answer> answers = new ArrayList<>();
        private Status status;

        CallerEnd(Attributes connection) {
            this.connection = connection;
        }

        @Override
        public Attributes getAttributes() {
            return connection;
        }

        @Override
        public void sendMessage(byte[] batch) {
            answers.addAll(Parser.unrefused(() -> AnswerBatch.parseFrom(batch)).getAnswersList());
        }

        @Override
        public void close(Status end, Metadata trailers) {
            status = end;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<byte[], byte[]> getMethodDescriptor() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}
    }
}
