package io.quorate.kv.resp.program.zset;

import static io.quorate.kv.resp.program.data.DataCommand.search;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.zset.Combination.Aggregate;
import java.util.ArrayList;
import java.util.List;

/** The commands that return, store or count a {@link Combination} of sets. */
final class CombiningCommands {

    private enum Operation {
        UNION,
        INTERSECTION,
        DIFFERENCE
    }

    private enum Result {
        RETURNED,
        STORED,
        COUNTED
    }

    /** The keys and options of one command. */
    private static final class Arguments {
        final List<Operand> operands = new ArrayList<>();
        Aggregate aggregate = Aggregate.SUM;
        boolean withScores;
        long limit;

        Arguments(Database db, Request request, Operation operation, Result result) {
            int firstKey = result == Result.STORED ? 3 : 2;
            int end = firstKey + keyCount(request, firstKey);
            request.parts().subList(firstKey, end).forEach(key -> operands.add(Operand.of(db, key)));
            boolean hasWeights = operation != Operation.DIFFERENCE && result != Result.COUNTED;
            for (int i = end; i < request.size(); i++) {
                String option = request.word(i);
                if (option.equals("weights") && hasWeights && i + operands.size() < request.size()) {
                    for (int at = 0; at < operands.size(); at++) {
                        double weight = request.real(++i, "ERR weight value is not a float");
                        operands.set(at, operands.get(at).weighted(weight));
                    }
                } else if (option.equals("aggregate") && hasWeights) {
                    aggregate = aggregate(request.word(++i));
                } else if (option.equals("withscores") && result == Result.RETURNED) {
                    withScores = true;
                } else if (option.equals("limit") && result == Result.COUNTED) {
                    limit = request.integer(++i, 0, Long.MAX_VALUE, "ERR LIMIT can't be negative");
                } else {
                    throw RespError.syntax();
                }
            }
        }

        private static int keyCount(Request request, int firstKey) {
            long keys = request.integer(firstKey - 1);
            if (keys < 1) {
                throw new RespError("ERR at least 1 input key is needed for '" + request.word(0) + "' command");
            }
            if (keys > request.size() - firstKey) {
                throw RespError.syntax();
            }
            return (int) keys;
        }

        private static Aggregate aggregate(String word) {
            return switch (word) {
                case "sum" -> Aggregate.SUM;
                case "min" -> Aggregate.MIN;
                case "max" -> Aggregate.MAX;
                default -> throw RespError.syntax();
            };
        }

        List<Scored> combine(Budget budget, Operation operation) {
            return switch (operation) {
                case UNION -> Combination.union(budget, operands, aggregate);
                case INTERSECTION -> Combination.intersection(budget, operands, aggregate);
                case DIFFERENCE -> Combination.difference(budget, operands);
            };
        }
    }

    private CombiningCommands() {}

    static List<DataCommand> all() {
        return List.of(
                search("zunion", -3, returning(Operation.UNION)),
                search("zinter", -3, returning(Operation.INTERSECTION)),
                search("zdiff", -3, returning(Operation.DIFFERENCE)),
                search("zintercard", -3, CombiningCommands::countIntersection),
                write("zunionstore", -4, storing(Operation.UNION)),
                write("zinterstore", -4, storing(Operation.INTERSECTION)),
                write("zdiffstore", -4, storing(Operation.DIFFERENCE)));
    }

    private static DataCommand.Handler returning(Operation operation) {
        return (db, request, reply) -> {
            Arguments arguments = new Arguments(db, request, operation, Result.RETURNED);
            List<Scored> members = arguments.combine(db.budget(), operation);
            Scored.beginList(reply, members.size(), arguments.withScores);
            members.forEach(each -> each.write(db.budget(), reply, arguments.withScores));
        };
    }

    private static DataCommand.Handler storing(Operation operation) {
        return (db, request, reply) -> {
            List<Scored> members = new Arguments(db, request, operation, Result.STORED).combine(db.budget(), operation);
            SortedSet.store(db, request.get(1), members, request.word(0));
            reply.integer(members.size());
        };
    }

    private static void countIntersection(Database db, Request request, Reply reply) {
        Arguments arguments = new Arguments(db, request, Operation.INTERSECTION, Result.COUNTED);
        long[] count = {0};
        Combination.visitIntersection(arguments.operands, Aggregate.SUM, each -> ++count[0] != arguments.limit);
        reply.integer(count[0]);
    }
}
