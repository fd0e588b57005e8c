package io.quorate.kv.resp.program.sort;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options of SORT and SORT_RO. */
final class SortOptions {

    boolean isDescending;
    boolean comparesBytes;

    /** Whether sorting is skipped, because a BY pattern has no {@code *} and so gives all elements the same weight. */
    boolean keepsOrder;

    @Nullable
    KeyPattern by;

    final List<KeyPattern> gets = new ArrayList<>();
    long offset;

    /** The count of LIMIT; negative for all elements. */
    long count = -1;

    @Nullable
    Bytes destination;

    SortOptions(Request request, boolean mayStore) {
        for (int i = 2; i < request.size(); i++) {
            switch (request.word(i)) {
                case "asc" -> isDescending = false;
                case "desc" -> isDescending = true;
                case "alpha" -> comparesBytes = true;
                case "get" -> gets.add(KeyPattern.parse(request.get(++i)));
                case "by" -> {
                    by = KeyPattern.parse(request.get(++i));
                    keepsOrder |= !by.hasStar();
                }
                case "limit" -> {
                    require(i + 2 < request.size());
                    offset = Math.max(0, request.integer(++i));
                    count = request.integer(++i);
                }
                case "store" -> {
                    require(mayStore);
                    destination = request.get(++i);
                }
                default -> throw RespError.syntax();
            }
        }
        if (gets.isEmpty()) {
            gets.add(KeyPattern.ELEMENT);
        }
    }

    private static void require(boolean isValid) {
        if (!isValid) {
            throw RespError.syntax();
        }
    }
}
