package io.quorate.admin.port;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Attributes;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.Guard;
import io.quorate.api.EncodedResult;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.Replica;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.caller.CallerService;
import io.quorate.runtime.caller.Decoding;
import io.quorate.runtime.caller.StateReads;
import io.quorate.runtime.group.ApplicationGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A state in memory runs its waiting queries in a row, and only then passes their answers on. */
class WaitingAnswersTest {

    private final List<EncodedResult> waiting = new ArrayList<>();

    /** Runs each query at once, and never passes its answer on. */
    private final class Withholding implements StateReads {
        @Override
        public CompletionStage<Positioned<EncodedResult>> read(ReadMode mode, Supplier<EncodedResult> query) {
            waiting.add(query.get());
            return new CompletableFuture<>();
        }

        @Override
        public CompletionStage<Positioned<EncodedResult>> readAt(Position at, Supplier<EncodedResult> query) {
            throw new AssertionError("no query names a position");
        }
    }

    @Test
    void answersCountAgainstThePortsMemoryBeforeTheyBecomeReplies(@TempDir Path folder) throws IOException {
        List<Member> members = Member.voters("127.0.0.1:" + UnusedPorts.find(1).getFirst());
        try (Replica replica = Replica.builder(NodeId.of(1), members, folder, new Tally())
                .engine("raft")
                .transport("thrift")
                .start()) {
            ServedCall call = callAt(ApplicationGroup.of(replica), new PortMemory(8_500_000, connection -> {}));
            ByteString request = GroupCaller.named("pad")
                    .setArgument(ByteString.copyFromUtf8("1000000"))
                    .build()
                    .toByteString();
            List<ServedCall.Reply> replies = new ArrayList<>();

            for (int id = 0; id < 20; id++) {
                call.run(id, GroupCalls.QUERY, request, role -> "", replies::add);
            }

            assertThat(waiting).hasSize(8);
            assertThat(replies)
                    .hasSize(12)
                    .allMatch(reply -> reply.body().toString().contains("OVERLOADED"));
        }
    }

    private ServedCall callAt(ApplicationGroup group, PortMemory memory) {
        CallerService service = new CallerService(
                group.group().context(),
                group.group().engine(),
                group.sessions(),
                new Withholding(),
                group.answerRoom(),
                Decoding.IN_PLACE,
                () -> 1,
                group.clusterCheck());
        ServedCall.Port port = new ServedCall.Port(
                new GroupCalls((number, user) -> service, 4_000_000),
                new Guard(Optional.empty(), AdminAccess.CLOSED, "", Instant::now),
                new RefusalLog(),
                memory,
                Runnable::run);
        Attributes connection = memory.transportReady(Attributes.EMPTY);
        return new ServedStream(
                port,
                new ForwardingServerCall<>() {
                    @Override
                    public Attributes getAttributes() {
                        return connection;
                    }

                    @Override
                    public MethodDescriptor<byte[], byte[]> getMethodDescriptor() {
                        return delegate().getMethodDescriptor();
                    }

                    @Override
                    protected ServerCall<byte[], byte[]> delegate() {
                        throw new AssertionError("nothing is sent");
                    }
                },
                new Metadata());
    }
}
