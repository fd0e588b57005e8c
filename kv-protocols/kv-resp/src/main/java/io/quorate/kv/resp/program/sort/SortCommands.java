package io.quorate.kv.resp.program.sort;

import static io.quorate.kv.resp.program.data.DataCommand.search;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.list.ElementList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** SORT and SORT_RO. */
public final class SortCommands {

    private SortCommands() {}

    public static List<DataCommand> all() {
        return List.of(write("sort", -2, sort(true)), search("sort_ro", -2, sort(false)));
    }

    private static DataCommand.Handler sort(boolean mayStore) {
        return (db, request, reply) -> {
            SortOptions options = new SortOptions(request, mayStore);
            Sort sort = new Sort(db, request.get(1), options);
            long values = sort.size() * options.gets.size();
            Bytes destination = options.destination;
            if (destination == null) {
                db.budget().checkReplySize(values);
                reply.array((int) values);
                forEachValue(db, sort, options, value -> db.budget().addTo(reply, value));
                return;
            }
            db.checkSizeLimits(destination, 0);
            Tree tree = db.newTree();
            ElementList list = new ElementList(tree);
            forEachValue(db, sort, options, value -> list.append(value == null ? Bytes.EMPTY : value));
            db.replace(destination, Type.LIST, tree);
            if (values > 0) {
                db.announce(EventClass.LIST, "sortstore", destination);
            }
            reply.integer(values);
        };
    }

    private static void forEachValue(Database db, Sort sort, SortOptions options, Consumer<@Nullable Bytes> action) {
        sort.forEach(element -> options.gets.forEach(get -> action.accept(get.lookUp(db, element))));
    }
}
