package io.quorate.cli.demo;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.quorate.cli.demo.History.Event;
import io.quorate.cli.demo.History.Step;
import io.quorate.cli.demo.History.Transaction;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes a {@link History} in the formats of Elle and Porcupine. Time is the index of an event. */
final class HistoryFiles {

    static final String ELLE = "elle.edn";
    static final String PORCUPINE = "porcupine.json";

    private static final Gson JSON =
            new GsonBuilder().serializeNulls().disableHtmlEscaping().create();

    private HistoryFiles() {}

    static void write(History history, Path folder) throws IOException {
        List<Event> events = history.events();
        try (Writer out = Files.newBufferedWriter(folder.resolve(ELLE))) {
            writeElle(events, out);
        }
        try (Writer out = Files.newBufferedWriter(folder.resolve(PORCUPINE))) {
            writePorcupine(events, out);
        }
    }

    private static void writeElle(List<Event> events, Writer out) throws IOException {
        for (int index = 0; index < events.size(); index++) {
            Event event = events.get(index);
            String steps = event.transaction().steps().stream()
                    .map(step -> inEdn(event.type() == History.Type.OK ? step : step.asInvoked()))
                    .collect(Collectors.joining(" "));
            out.write(String.format(
                    Locale.ROOT,
                    "{:index %d, :time %d, :type :%s, :process %d, :f :txn, :value [%s]}\n",
                    index,
                    index,
                    name(event.type()),
                    event.transaction().client(),
                    steps));
        }
    }

    /** JSON's texts, numbers and arrays are valid in EDN too. */
    private static String inEdn(Step step) {
        String value = step.value() == null ? "nil" : JSON.toJson(step.value());
        return "[:" + name(step.kind()) + " " + JSON.toJson(step.key()) + " " + value + "]";
    }

    /** A failed transaction is left out, and one of unknown outcome returns after all others. */
    private static void writePorcupine(List<Event> events, Writer out) throws IOException {
        Map<Transaction, Integer> calls = new HashMap<>();
        String separator = "\n";
        out.write("[");
        for (int index = 0; index < events.size(); index++) {
            Event event = events.get(index);
            Integer call = calls.putIfAbsent(event.transaction(), index);
            if (call != null && event.type() != History.Type.FAIL) {
                out.write(separator
                        + JSON.toJson(operation(event, call, event.type() == History.Type.OK ? index : events.size())));
                separator = ",\n";
            }
        }
        out.write("\n]\n");
    }

    private static Map<String, @Nullable Object> operation(Event end, int call, int returned) {
        List<Step> steps = end.transaction().steps();
        Map<String, @Nullable Object> operation = new LinkedHashMap<>();
        operation.put("ClientId", end.transaction().client());
        operation.put(
                "Input", steps.stream().map(step -> inJson(step.asInvoked())).toList());
        operation.put("Call", call);
        operation.put(
                "Output",
                end.type() == History.Type.OK
                        ? steps.stream().map(HistoryFiles::inJson).toList()
                        : null);
        operation.put("Return", returned);
        return operation;
    }

    private static List<@Nullable Object> inJson(Step step) {
        return Arrays.asList(name(step.kind()), step.key(), step.value());
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
