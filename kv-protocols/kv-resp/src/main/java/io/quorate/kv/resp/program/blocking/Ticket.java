package io.quorate.kv.resp.program.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.roster.Roster;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A blocked client, as a row of its front end's enrolment with the letter {@code w} and its number. The row has
 * {@link Strings}: three bytes for the database, the RESP version and whether it is served, and a fourth if it is only
 * called; then the five fields of its parcel if it is, and then the request.
 *
 * @param id the key of its row
 * @param isOnlyCalled whether its request runs only when its front end asks for that
 * @param parcel null while it is in the lines of its keys
 */
record Ticket(
        Bytes id,
        int database,
        boolean resp3,
        BlockingRequest request,
        boolean isOnlyCalled,
        @Nullable Parcel parcel) {

    private static final char LETTER = 'w';

    static Bytes idOf(long enrolment, long number) {
        return Roster.rowKey(
                enrolment,
                LETTER,
                Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array()));
    }

    /** Whether a row of an enrolment is a ticket. */
    static boolean isId(Bytes rowKey) {
        return rowKey.get(Roster.PREFIX_BYTES - 1) == LETTER;
    }

    static Ticket decode(Bytes id, Bytes row) {
        List<Bytes> fields = Strings.decode(row);
        Bytes header = fields.get(0);
        Parcel parcel = header.get(2) == 0
                ? null
                : new Parcel(
                        fields.get(1),
                        fields.get(2),
                        fields.get(3),
                        fields.get(4),
                        fields.get(5).asByteBuffer().getInt());
        Request request = new Request(fields.subList(parcel == null ? 1 : 6, fields.size()));
        return new Ticket(
                id,
                header.get(0),
                header.get(1) == 3,
                BlockingRequest.of(request).orElseThrow(),
                header.size() > 3,
                parcel);
    }

    Bytes encode() {
        List<Bytes> fields = new ArrayList<>();
        byte[] header = {(byte) database, (byte) (resp3 ? 3 : 2), (byte) (parcel == null ? 0 : 1), 1};
        fields.add(Bytes.wrap(Arrays.copyOf(header, isOnlyCalled ? 4 : 3)));
        if (parcel != null) {
            fields.addAll(List.of(parcel.reply(), parcel.key(), parcel.before(), parcel.after()));
            fields.add(Bytes.wrap(
                    ByteBuffer.allocate(Integer.BYTES).putInt(parcel.resets()).array()));
        }
        fields.addAll(request.request().parts());
        return Strings.encode(fields);
    }

    long enrolment() {
        return id.getLong(1);
    }

    /** The event that makes its front end ask for its reply. */
    Event call() {
        return new Event.Called(enrolment(), id.getLong(Roster.PREFIX_BYTES));
    }

    Set<Bytes> keys() {
        return new LinkedHashSet<>(request.keys());
    }

    /** The name of its line at each key. */
    Bytes line() {
        return Text.bytes(request.competition().orElseThrow());
    }

    Ticket with(Parcel served) {
        return new Ticket(id, database, resp3, request, isOnlyCalled, served);
    }
}
