package io.quorate.kv.resp.program;

import static io.quorate.kv.program.BatchProgram.quote;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Reporter;
import io.quorate.kv.resp.program.script.ScriptCommands;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the requests of one {@link Unit} that delete or replace many keys, by their text alone. It may name one that
 * then did nothing, such as a transaction whose WATCH failed.
 */
final class DestructiveRequests {

    /** The parts of a script's request before its keys: the command, the script and a number. */
    private static final int SCRIPT_WORDS = 3;

    private final Set<String> lines = new LinkedHashSet<>();
    private long deletedKeys;
    private Unit.@Nullable Step firstDeletion;

    private DestructiveRequests() {}

    /** A line for each such request in a sequence of encoded units. */
    static List<String> in(Bytes units) {
        List<String> found = new ArrayList<>(0);
        for (Fields in = new Fields(units); in.hasMore(); ) {
            Unit unit = Unit.decode(in);
            LargeUnit large = LargeUnit.in(unit);
            DestructiveRequests ofUnit = new DestructiveRequests();
            if (large == null) {
                unit.steps().forEach(step -> ofUnit.add(step, step.request().size()));
            } else if (large.offset() == 0) {
                Unit.decodeStart(large.piece(), ofUnit::add);
            }
            ofUnit.addTo(found);
        }
        return found;
    }

    /** @param size the number of the request's parts, of which the step may have only the first */
    private void add(Unit.Step step, int size) {
        Request request = step.request();
        String name = request.size() == 0 ? "" : request.word(0);
        switch (name) {
            case "flushall" -> addFlush(request, 1, "FLUSHALL");
            case "flushdb" -> addFlush(request, 1, "FLUSHDB of database " + step.database());
            case "swapdb" -> addSwap(request);
            case "del", "unlink" -> addDeletion(step, size - 1);
            case "eval", "evalsha" -> addScript(step, size);
            case "script" -> {
                if (request.size() > 1 && request.word(1).equals("flush")) {
                    addFlush(request, 2, "SCRIPT FLUSH");
                }
            }
            default -> {}
        }
    }

    private void addFlush(Request request, int words, String line) {
        if (request.size() == words
                || (request.size() == words + 1 && ScriptCommands.isFlushMode(request.word(words)))) {
            lines.add(line);
        }
    }

    private void addSwap(Request request) {
        if (request.size() == 3
                && isDatabase(request.get(1))
                && isDatabase(request.get(2))
                && !request.get(1).equals(request.get(2))) {
            lines.add("SWAPDB " + request.text(1) + " " + request.text(2));
        }
    }

    private static boolean isDatabase(Bytes number) {
        long index = Text.integer(number).orElse(-1);
        return index >= 0 && index < Databases.COUNT;
    }

    private void addDeletion(Unit.Step step, int keys) {
        if (firstDeletion == null && step.request().size() > 1) {
            firstDeletion = step;
        }
        deletedKeys += keys;
    }

    private void addScript(Unit.Step step, int size) {
        Set<Named> named = Named.in(step.request());
        List<String> risks = new ArrayList<>(0);
        for (Named flush : List.of(Named.FLUSHALL, Named.FLUSHDB, Named.SWAPDB)) {
            if (named.contains(flush)) {
                risks.add("run " + flush);
            }
        }
        if (named.contains(Named.DEL) || named.contains(Named.UNLINK)) {
            if (named.contains(Named.KEYS) || named.contains(Named.SCAN)) {
                risks.add("delete the keys that it searches for");
            } else if (size - SCRIPT_WORDS >= Reporter.LARGE_DELETION) {
                risks.add("delete its " + (size - SCRIPT_WORDS) + " arguments");
            }
        }
        if (!risks.isEmpty()) {
            lines.add("a script in database " + step.database() + " that may " + String.join(", or ", risks));
        }
    }

    private void addTo(List<String> found) {
        found.addAll(lines);
        if (firstDeletion != null && deletedKeys >= Reporter.LARGE_DELETION) {
            Request request = firstDeletion.request();
            found.add(request.word(0).toUpperCase(Locale.ROOT)
                    + " of "
                    + deletedKeys
                    + " keys, the first "
                    + quote(request.get(1))
                    + " in database "
                    + firstDeletion.database());
        }
    }

    /** The commands that are looked for in a script's request. */
    private enum Named {
        FLUSHALL,
        FLUSHDB,
        SWAPDB,
        DEL,
        UNLINK,
        KEYS,
        SCAN;

        private static final List<Named> ALL = List.of(values());
        private static final int LETTERS_MAX = 8;

        /** Those that are a string in the script's text, or one of its arguments. */
        static Set<Named> in(Request request) {
            Set<Named> found = EnumSet.noneOf(Named.class);
            if (request.size() > 1) {
                addStrings(request.get(1), found);
            }
            for (int i = SCRIPT_WORDS; i < request.size(); i++) {
                add(request.get(i), found);
            }
            return found;
        }

        private static void addStrings(Bytes text, Set<Named> found) {
            int start = -1;
            for (int i = 0; i < text.size(); i++) {
                byte letter = text.get(i);
                boolean isQuote = letter == '\'' || letter == '"';
                if ((isQuote || letter == ']') && start >= 0) {
                    add(text.slice(start, i), found);
                    start = -1;
                }
                if (isQuote || (letter == '[' && i > 0 && text.get(i - 1) == '[')) {
                    start = i + 1;
                }
            }
        }

        private static void add(Bytes word, Set<Named> found) {
            if (word.size() <= LETTERS_MAX) {
                String text = Text.of(word);
                for (Named each : ALL) {
                    if (each.name().equalsIgnoreCase(text)) {
                        found.add(each);
                    }
                }
            }
        }
    }
}
