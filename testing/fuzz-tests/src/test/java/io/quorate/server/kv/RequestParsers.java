package io.quorate.server.kv;

import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.api.Bytes;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Samples;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.SessionCall;
import io.quorate.kv.v1.SetFaultRequest;
import io.quorate.kv.v1.WriteRequest;
import java.util.List;
import java.util.Optional;

/** The conversion of clients' requests, which Protobuf has decoded. */
public final class RequestParsers {

    private static final CommandCheck CHECK = new CommandCheck(new KvLimits(64, 256), bytes -> Optional.empty());

    private RequestParsers() {}

    public static Parser writes() {
        return Parser.of(
                        () -> Samples.messagesLike(WriteRequest.getDefaultInstance()).stream()
                                .filter(request -> !((WriteRequest) request).hasDryRun())
                                .map(request -> Bytes.wrap(request.toByteArray()))
                                .toList(),
                        input -> convert(WriteRequest.parseFrom(input.toByteArray())))
                .refusingWith(InvalidProtocolBufferException.class)
                .orWith(KvException.class);
    }

    private static Object convert(WriteRequest request) {
        Optional<SessionCall> session = CommandConversion.session(request);
        Optional<ProgramCall> call = CommandConversion.call(request);
        if (call.isPresent()) {
            return call;
        }
        KvCommand command = new KvCommand(CommandConversion.action(request), session, 1);
        Bytes encoded = CHECK.encoded(command);
        // Each replica rejects a name that has few enough characters, but too many bytes.
        try {
            if (!KvCommandCodec.decode(encoded).equals(command)) {
                throw new AssertionError(command + " changes in the log");
            }
        } catch (IllegalArgumentException rejected) {
            if (!rejected.getMessage().startsWith("the name of a column family has")) {
                throw rejected;
            }
        }
        return command;
    }

    public static Parser faults() {
        return Parser.of(
                        () -> List.of(Bytes.wrap(SetFaultRequest.newBuilder()
                                .setKind(SetFaultRequest.Kind.CONFLICT)
                                .setPerMillion(5)
                                .setDurationMillis(9)
                                .build()
                                .toByteArray())),
                        input -> CommandConversion.fault(SetFaultRequest.parseFrom(input.toByteArray())))
                .refusingWith(InvalidProtocolBufferException.class)
                .orWith(KvException.class);
    }
}
