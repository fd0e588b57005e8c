package io.quorate.kv;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.stream.Stream;

/** The name of a program, and the arguments to run it with. */
public record ProgramCall(String program, List<Bytes> arguments) {

    public ProgramCall {
        arguments = List.copyOf(arguments);
    }

    /** A call whose arguments are UTF-8 strings. */
    public static ProgramCall of(String program, String... arguments) {
        return new ProgramCall(program, Stream.of(arguments).map(Bytes::utf8).toList());
    }
}
