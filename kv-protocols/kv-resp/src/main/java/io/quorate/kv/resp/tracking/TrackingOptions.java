package io.quorate.kv.resp.tracking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The options of CLIENT TRACKING ON.
 *
 * @param prefixes empty unless the mode is {@link Mode#BCAST}
 * @param redirect the id of the client that gets the messages, or {@link #NO_REDIRECT}
 */
public record TrackingOptions(Mode mode, NavigableSet<Bytes> prefixes, boolean isNoLoop, long redirect) {

    public static final long NO_REDIRECT = 0;

    /** The keys that a client hears of. */
    public enum Mode {
        /** Those that it has read. */
        DEFAULT,

        /** Those that it has read just after CLIENT CACHING YES. */
        OPTIN,

        /** Those that it has read, but not just after CLIENT CACHING NO. */
        OPTOUT,

        /** All that begin with one of its prefixes. */
        BCAST
    }

    /** Parses the options of a request, for a client that may have earlier ones. */
    public static TrackingOptions parse(Request request, Optional<TrackingOptions> earlier) {
        Set<String> flags = new HashSet<>();
        List<Bytes> prefixes = new ArrayList<>();
        long redirect = NO_REDIRECT;
        int at = 3;
        while (at < request.size()) {
            String option = request.word(at++);
            switch (option) {
                case "bcast", "optin", "optout", "noloop" -> flags.add(option);
                case "prefix" -> prefixes.add(request.get(at++));
                case "redirect" -> {
                    require(flags.add(option), "A client can only redirect to a single other client");
                    redirect = request.integer(at++);
                    require(redirect > NO_REDIRECT, "The client ID you want redirect to does not exist");
                }
                default -> throw RespError.syntax();
            }
        }
        require(prefixes.isEmpty() || flags.contains("bcast"), "PREFIX option requires BCAST mode to be enabled");
        Mode mode = mode(flags, earlier.map(TrackingOptions::mode));
        NavigableSet<Bytes> all =
                new TreeSet<>(earlier.map(TrackingOptions::prefixes).orElseGet(TreeSet::new));
        if (mode == Mode.BCAST && prefixes.isEmpty()) {
            all.add(Bytes.EMPTY);
        }
        prefixes.forEach(prefix -> add(prefix, all, prefixes));
        return new TrackingOptions(mode, all, flags.contains("noloop"), redirect);
    }

    private static Mode mode(Set<String> flags, Optional<Mode> earlier) {
        boolean isBroadcast = flags.contains("bcast");
        boolean optsIn = flags.contains("optin");
        boolean optsOut = flags.contains("optout");
        String again = " before disabling tracking for this client, and then re-enabling it with a different mode.";
        require(
                earlier.stream().allMatch(mode -> (mode == Mode.BCAST) == isBroadcast),
                "You can't switch BCAST mode on/off" + again);
        require(!isBroadcast || !(optsIn || optsOut), "OPTIN and OPTOUT are not compatible with BCAST");
        require(!optsIn || !optsOut, "You can't specify both OPTIN mode and OPTOUT mode");
        require(
                !earlier.equals(Optional.of(optsIn ? Mode.OPTOUT : Mode.OPTIN)) || !(optsIn || optsOut),
                "You can't switch OPTIN/OPTOUT mode" + again);
        if (isBroadcast) {
            return Mode.BCAST;
        }
        return optsIn ? Mode.OPTIN : optsOut ? Mode.OPTOUT : Mode.DEFAULT;
    }

    /** Of sorted prefixes that do not overlap, only the neighbours can overlap with a new one. */
    private static void add(Bytes prefix, NavigableSet<Bytes> all, List<Bytes> provided) {
        for (Bytes other : Arrays.asList(all.floor(prefix), all.ceiling(prefix))) {
            if (other != null && (prefix.startsWith(other) || other.startsWith(prefix))) {
                String clash = provided.indexOf(other) >= 0 && provided.indexOf(other) < provided.lastIndexOf(prefix)
                        ? Text.of(other) + "' overlaps with another provided prefix '" + Text.of(prefix)
                        : Text.of(prefix) + "' overlaps with an existing prefix '" + Text.of(other);
                throw new RespError("ERR Prefix '" + clash + "'. Prefixes for a single client must not overlap.");
            }
        }
        all.add(prefix);
    }

    private static void require(boolean holds, String error) {
        if (!holds) {
            throw new RespError("ERR " + error);
        }
    }
}
