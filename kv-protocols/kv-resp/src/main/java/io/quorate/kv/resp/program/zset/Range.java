package io.quorate.kv.resp.program.zset;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Doubles;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import org.jspecify.annotations.Nullable;

/** Two bounds that select consecutive members of a sorted set. */
sealed interface Range {

    /** What the bounds refer to. */
    enum Kind {
        RANK,
        SCORE,
        LEX;

        Range parse(Bytes min, Bytes max) {
            return switch (this) {
                case RANK -> new ByRank(Text.requireInteger(min), Text.requireInteger(max));
                case SCORE -> new ByScore(ScoreBound.parse(min), ScoreBound.parse(max));
                case LEX -> new ByLex(LexBound.parse(min), LexBound.parse(max));
            };
        }
    }

    /** The ranks that the bounds select, for a command that reads in this direction. */
    Ranks in(SortedSet set, boolean backward);

    /**
     * A range of indexes, both inclusive, counted in the direction in which the command reads. Negative indexes count
     * from the end.
     */
    record ByRank(long start, long stop) implements Range {

        @Override
        public Ranks in(SortedSet set, boolean backward) {
            long first = start < 0 ? Math.max(0, set.size() + start) : start;
            long last = stop < 0 ? set.size() + stop : Math.min(stop, set.size() - 1);
            return first > last ? Ranks.NONE : set.all().limit(first, last - first + 1, backward);
        }
    }

    record ScoreBound(double score, boolean isExclusive) {

        static ScoreBound parse(Bytes text) {
            boolean isExclusive = !text.isEmpty() && text.get(0) == '(';
            return new ScoreBound(
                    Doubles.parseLeniently(text.slice(isExclusive ? 1 : 0, text.size()))
                            .orElseThrow(() -> new RespError("ERR min or max is not a float")),
                    isExclusive);
        }
    }

    record ByScore(ScoreBound min, ScoreBound max) implements Range {

        @Override
        public Ranks in(SortedSet set, boolean backward) {
            return new Ranks(
                    set.countBelow(min.score(), min.isExclusive()), set.countBelow(max.score(), !max.isExclusive()));
        }
    }

    /**
     * A bound of a lexicographic range: a member after {@code (} or {@code [}, or {@code -} or {@code +} for no bound.
     */
    record LexBound(char mark, Bytes member) {

        static LexBound parse(Bytes text) {
            char mark = text.isEmpty() ? ' ' : (char) text.get(0);
            boolean isInfinite = (mark == '-' || mark == '+') && (text.size() == 1 || text.get(1) == 0);
            if (!isInfinite && mark != '(' && mark != '[') {
                throw new RespError("ERR min or max not valid string range item");
            }
            return new LexBound(mark, text.slice(1, text.size()));
        }

        /**
         * Converts this bound to an inclusive start or an exclusive end. Returns null for {@code +}, which is above all
         * strings.
         */
        @Nullable
        Bytes edge(boolean isStart) {
            return switch (mark) {
                case '-' -> Bytes.EMPTY;
                case '+' -> null;
                default -> (mark == '[') == isStart ? member : member.concat(Bytes.wrap(new byte[1]));
            };
        }
    }

    /**
     * A lexicographic range. It is meant for sets whose scores are all equal. In other sets, the members are not in
     * lexicographic order, so the result depends on how the set is searched.
     */
    record ByLex(LexBound min, LexBound max) implements Range {

        @Override
        public Ranks in(SortedSet set, boolean backward) {
            if (set.isEmpty()) {
                return Ranks.NONE;
            }
            Bytes start = min.edge(true);
            Bytes end = max.edge(false);
            Scored first = set.at(0);
            Scored last = set.at(set.size() - 1);
            if (isBefore(last, start) || !isBefore(first, end)) {
                return Ranks.NONE;
            }
            if (first.score() == last.score()) {
                return new Ranks(
                        start == null ? set.size() : set.rank(first.score(), start),
                        end == null ? set.size() : set.rank(first.score(), end));
            }
            return set.isCompact() ? walk(set, start, end, backward) : new Ranks(bisect(set, start), bisect(set, end));
        }

        private static boolean isBefore(Scored scored, @Nullable Bytes edge) {
            return edge == null || scored.member().compareTo(edge) < 0;
        }

        /**
         * Finds the range by a linear scan in the direction of reading: it skips the members before the range, and
         * takes members until one is past the range.
         */
        private static Ranks walk(SortedSet set, @Nullable Bytes start, @Nullable Bytes end, boolean backward) {
            long[] skippedAndTaken = {0, 0};
            set.visit(set.all(), backward, each -> {
                if (skippedAndTaken[1] == 0 && isBefore(each, backward ? end : start) != backward) {
                    skippedAndTaken[0]++;
                    return true;
                }
                boolean isInside = isBefore(each, backward ? start : end) != backward;
                skippedAndTaken[1] += isInside ? 1 : 0;
                return isInside;
            });
            return set.all().limit(skippedAndTaken[0], skippedAndTaken[1], backward);
        }

        private static long bisect(SortedSet set, @Nullable Bytes edge) {
            long low = 0;
            long high = set.size();
            while (low < high) {
                long middle = (low + high) >>> 1;
                if (isBefore(set.at(middle), edge)) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }
}
