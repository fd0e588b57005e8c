package io.quorate.testkit.submit;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.SimRandom;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Draws the commands of one world, and shows them and their results as the application's types. */
final class Commands {

    private final Subject<?> subject;
    private final Map<Bytes, Object> drawn = new HashMap<>();

    Commands(Subject<?> subject) {
        this.subject = subject;
    }

    /** Draws a command, and prefixes it with the number of its request. */
    Bytes draw(int request, SimRandom random) {
        Subject.Command command = subject.commands().apply(new Random(random.nextLong()));
        drawn.put(command.bytes(), command.value());
        byte[] number = ByteBuffer.allocate(Integer.BYTES).putInt(request).array();
        return Bytes.wrap(number).concat(command.bytes());
    }

    /**
     * How a command changes if it is decoded a second time. Other bytes alone are no change, since a codec may write a
     * hash table in any order. Nor are other fields alone, which a codec may leave out.
     */
    static <C> Optional<String> changeByDecoding(Codec<C> codec, Bytes command) {
        try {
            C once = codec.decode(command);
            Bytes again = codec.encode(once);
            return again.equals(command)
                    ? Optional.empty()
                    : StateFields.of(once).differenceTo(StateFields.of(codec.decode(again)));
        } catch (Throwable refused) {
            // The replicas show what becomes of such a command.
            return Optional.empty();
        }
    }

    static int requestOf(Bytes numbered) {
        return numbered.asByteBuffer().getInt();
    }

    static Bytes withoutNumber(Bytes numbered) {
        return numbered.slice(Integer.BYTES, numbered.size());
    }

    String show(Bytes command) {
        return StateFields.show(drawn.getOrDefault(command, command));
    }

    static String showResult(StateMachine machine, Bytes result) {
        return showDecoded(
                result,
                () -> machine instanceof AbstractTypedStateMachine<?, ?> typed ? typed.decodeResult(result) : result);
    }

    static String showDecoded(Bytes result, Supplier<@Nullable Object> decoder) {
        try {
            return StateFields.show(decoder.get());
        } catch (CommandFailedException e) {
            return "the exception " + e.type() + " (" + e.getMessage() + ")";
        } catch (Exception e) {
            return result + " (" + e + ")";
        }
    }
}
