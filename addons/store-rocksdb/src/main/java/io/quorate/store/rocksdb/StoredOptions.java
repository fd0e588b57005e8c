package io.quorate.store.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.OptionsUtil;
import org.rocksdb.RocksDBException;
import org.rocksdb.StringAppendOperator;
import org.rocksdb.WALRecoveryMode;

/**
 * What the file OPTIONS of a plain RocksDB says about the meaning of its data. RocksDB's own loader skips what it does
 * not know, and trims values. It then reads other data, and reports no error.
 */
record StoredOptions(Path folder, List<String> lines) {

    private static final Set<String> OPERATORS_WITHOUT_OPTIONS =
            Set.of("nullptr", "UInt64AddOperator", "MaxOperator", "PutOperator", "BytesXOR");

    private static final Pattern APPEND = Pattern.compile("\\{id=StringAppend(?:TEST)?Operator;delimiter=(.+);}");

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    static StoredOptions of(Path folder) throws IOException, RocksDBException {
        String name = OptionsUtil.getLatestOptionsFileName(folder.toString(), Env.getDefault());
        return new StoredOptions(folder, Files.readAllLines(folder.resolve(name)));
    }

    /** The values of an option, one for each column family if it is theirs. */
    private List<String> valuesOf(String option) {
        return lines.stream()
                .map(String::strip)
                .filter(line -> line.startsWith(option + "="))
                .map(line -> line.substring(option.length() + 1))
                .toList();
    }

    /**
     * Corrects what RocksDB has loaded, so that it reads what the application has read.
     *
     * @throws IOException if it cannot
     */
    void correct(DBOptions options, List<ColumnFamilyDescriptor> families) throws IOException {
        if (Stream.of("compaction_filter", "compaction_filter_factory")
                .flatMap(option -> valuesOf(option).stream())
                .anyMatch(name -> name.contains("TtlCompactionFilter"))) {
            throw refusal(
                    "was written through TtlDB, whose values end with a time and expire; copy its data with commands instead");
        }
        Path logs = folder.resolve(options.walDir());
        if (!(Files.exists(logs) && Files.isSameFile(logs, folder))) {
            throw refusal(
                    "names "
                            + logs
                            + " as its wal_dir, which may belong to another copy by now; flush it, and open it once without a wal_dir");
        }
        // By default, the replay of the log ends in silence at the first write that fails.
        options.setParanoidChecks(true).setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
        List<String> operators = valuesOf("merge_operator");
        for (int i = 0; i < operators.size(); i++) {
            Matcher append = APPEND.matcher(operators.get(i));
            if (append.matches()) {
                try (StringAppendOperator exact = new StringAppendOperator(unescape(append.group(1)))) {
                    families.get(i).getOptions().setMergeOperator(exact);
                }
            } else if (!OPERATORS_WITHOUT_OPTIONS.contains(operators.get(i))) {
                throw refusal(
                        "has the merge operator "
                                + operators.get(i)
                                + ", which the import cannot repeat; let your application compact it fully, and open it once without the operator");
            }
        }
    }

    private static String unescape(String value) {
        return ESCAPE.matcher(value).replaceAll(found -> switch (found.group(1)) {
            case "n" -> "\n";
            case "r" -> "\r";
            default -> Matcher.quoteReplacement(found.group(1));
        });
    }

    private IOException refusal(String reason) {
        return new IOException("the RocksDB in " + folder + " " + reason);
    }
}
