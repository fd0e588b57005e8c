package io.quorate.fuzz;

import static java.util.Map.entry;

import io.quorate.admin.page.HeaderParsers;
import io.quorate.codec.records.RecordParsers;
import io.quorate.kv.KvParsers;
import io.quorate.kv.grpc.GrpcCallParsers;
import io.quorate.kv.state.StateParsers;
import io.quorate.kv.thrift.ThriftCallParsers;
import io.quorate.runtime.generation.GenerationParsers;
import io.quorate.runtime.session.SessionParsers;
import io.quorate.server.kv.RequestParsers;
import java.util.List;
import java.util.Map;

/** Clients' calls, and the commands and results that they become. */
class CommandsFuzzTest extends CombinedTarget {

    CommandsFuzzTest() {
        super(Map.ofEntries(
                entry('k', KvParsers.commands()),
                entry('o', KvParsers.outcomes()),
                entry('d', KvParsers.deadlinePages()),
                entry('a', StateParsers.appliedCommands()),
                entry('l', StateParsers.wrappedCalls()),
                entry('m', StateParsers.mergedOutcomes()),
                entry('w', RequestParsers.writes()),
                entry('f', RequestParsers.faults()),
                entry('s', SessionParsers.commands()),
                entry('x', SessionParsers.contextCommands()),
                entry('u', SessionParsers.outcomes()),
                entry('e', GenerationParsers.seals()),
                entry('g', GrpcCallParsers.calls()),
                entry('G', GrpcCallParsers.answers()),
                entry('t', ThriftCallParsers.calls()),
                entry('T', ThriftCallParsers.results()),
                entry('F', ThriftCallParsers.frames()),
                entry('c', RecordParsers.commands()),
                entry('C', RecordParsers.results()),
                entry('S', RecordParsers.snapshots()),
                entry('h', HeaderParsers.headers()),
                entry('r', HeaderParsers.recipients())));
    }

    @Override
    protected List<String> dictionary() {
        return List.of("default", "ttl", "put", "left", "limited-call", "merged-batch-call", "state-format", "|~|");
    }
}
