package io.quorate.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.demo.History.Transaction;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClientException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFilesTest {

    @TempDir
    Path folder;

    @Test
    void eachOutcomeIsWrittenAsItsCheckerExpectsIt() throws IOException {
        History history = History.kept();
        Transaction unknown = history.begin();
        Transaction failed = history.begin();
        unknown.read("a", "0");
        unknown.write("a", "1");
        unknown.end(new OutcomeUnknownException("the leader is gone"));
        failed.append("list", 7);
        failed.end(new KvClientException("conflict", "a key has changed"));
        Transaction committed = history.begin();
        committed.write("a", "of a failed attempt");
        committed.retry();
        committed.read("b", null);
        committed.readList("list", List.of(5L, 6L));
        committed.end(null);
        history.begin().write("c", "never answered");

        HistoryFiles.write(history, folder);

        assertThat(folder.resolve("elle.edn")).hasContent("""
                        {:index 0, :time 0, :type :invoke, :process 0, :f :txn, :value [[:r "a" nil] [:w "a" "1"]]}
                        {:index 1, :time 1, :type :invoke, :process 1, :f :txn, :value [[:append "list" 7]]}
                        {:index 2, :time 2, :type :info, :process 0, :f :txn, :value [[:r "a" nil] [:w "a" "1"]]}
                        {:index 3, :time 3, :type :fail, :process 1, :f :txn, :value [[:append "list" 7]]}
                        {:index 4, :time 4, :type :invoke, :process 1, :f :txn, :value [[:r "b" nil] [:r "list" nil]]}
                        {:index 5, :time 5, :type :invoke, :process 2, :f :txn, :value [[:w "a" "of a failed attempt"]]}
                        {:index 6, :time 6, :type :fail, :process 2, :f :txn, :value [[:w "a" "of a failed attempt"]]}
                        {:index 7, :time 7, :type :ok, :process 1, :f :txn, :value [[:r "b" nil] [:r "list" [5,6]]]}
                        {:index 8, :time 8, :type :invoke, :process 2, :f :txn, :value [[:w "c" "never answered"]]}
                        {:index 9, :time 9, :type :info, :process 2, :f :txn, :value [[:w "c" "never answered"]]}
                        """);
        assertThat(folder.resolve("porcupine.json")).hasContent("""
                        [
                        {"ClientId":0,"Input":[["r","a",null],["w","a","1"]],"Call":0,"Output":null,"Return":10},
                        {"ClientId":1,"Input":[["r","b",null],["r","list",null]],"Call":4,"Output":[["r","b",null],["r","list",[5,6]]],"Return":7},
                        {"ClientId":2,"Input":[["w","c","never answered"]],"Call":8,"Output":null,"Return":10}
                        ]
                        """);
    }
}
