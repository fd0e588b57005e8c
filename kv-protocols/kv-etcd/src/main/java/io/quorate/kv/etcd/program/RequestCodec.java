package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KeyRanges;
import java.util.List;

/** The encoding of requests: a tag, then the fields in the order of their declaration. */
final class RequestCodec {

    private static final int RANGE = 1;
    private static final int PUT = 2;
    private static final int DELETE = 3;
    private static final int TXN = 4;
    private static final int CONTINUE = 5;
    private static final int COUNT = 6;
    private static final int TURNOVER = 7;
    private static final int EVENTS = 8;
    private static final int COMPACT = 9;
    private static final int AWAIT_DELETION = 10;
    private static final int GRANT = 11;
    private static final int REVOKE = 12;
    private static final int RENEW = 13;
    private static final int INSPECT = 14;
    private static final int LIST_LEASES = 15;
    private static final int BEGIN_IMPORT = 16;
    private static final int IMPORT = 17;
    private static final int END_IMPORT = 18;
    private static final int RESTRICTED = 19;
    private static final int DEFRAGMENT = 20;

    private RequestCodec() {}

    static Bytes encode(Request request) {
        if (request instanceof Request.Restricted restricted) {
            Bytes inner = encode(restricted.request());
            Encoder head = new Encoder(64 + inner.size()).number(RESTRICTED).bytes(restricted.user());
            return head.keys(restricted.keys().bounds()).raw(inner).finish();
        }
        Encoder out = new Encoder(
                request instanceof Request.Put put
                        ? put.key().size() + put.value().size()
                        : 64);
        switch (request) {
            case Request.Operation operation -> writeOperation(operation, out);
            case Request.OfLeases ofLeases -> writeOfLeases(ofLeases, out);
            case Request.OfImport ofImport -> writeOfImport(ofImport, out);
            default -> writeOther(request, out);
        }
        return out.finish();
    }

    private static void writeOperation(Request.Operation operation, Encoder out) {
        if (operation instanceof Request.Range range) {
            range.selection().write(out.number(RANGE));
            out.number(range.revision());
        } else if (operation instanceof Request.Put put) {
            out.number(PUT).bytes(put.key()).bytes(put.value()).number(put.lease());
            out.flag(put.wantsPrevious()).flag(put.keepsValue()).flag(put.keepsLease());
        } else if (operation instanceof Request.Delete delete) {
            delete.span().write(out.number(DELETE));
            out.flag(delete.wantsPrevious());
        } else if (operation instanceof Request.Txn txn) {
            out.number(TXN).list(txn.conditions(), Condition::write);
            out.list(txn.success(), RequestCodec::writeOperation);
            out.list(txn.failure(), RequestCodec::writeOperation);
        }
    }

    private static void writeOfLeases(Request.OfLeases request, Encoder out) {
        if (request instanceof Request.Grant grant) {
            out.number(GRANT).number(grant.id()).number(grant.seconds());
        } else if (request instanceof Request.Revoke revoke) {
            out.number(REVOKE).number(revoke.id());
        } else if (request instanceof Request.Renew renew) {
            out.number(RENEW).number(renew.id());
        } else if (request instanceof Request.Inspect inspect) {
            out.number(INSPECT).number(inspect.id()).optionalKey(inspect.firstKey());
        } else if (request instanceof Request.ListLeases list) {
            out.number(LIST_LEASES).number(list.first());
        }
    }

    private static void writeOfImport(Request.OfImport request, Encoder out) {
        if (request instanceof Request.Import data) {
            out.number(IMPORT).number(data.token());
            out.list(data.leases(), ResultCodec::writeLease).list(data.entries(), Entry::write);
        } else if (request instanceof Request.EndImport end) {
            out.number(END_IMPORT).number(end.token()).number(end.revision()).flag(end.keepsData());
        } else {
            out.number(BEGIN_IMPORT);
        }
    }

    private static void writeOther(Request request, Encoder out) {
        switch (request) {
            case Request.Continue read -> {
                read.rest().write(out.number(CONTINUE));
                read.place().write(out);
            }
            case Request.Count count -> {
                count.span().write(out.number(COUNT));
                count.place().write(out);
            }
            case Request.Turnover turnover -> {
                turnover.from().write(out.number(TURNOVER));
                turnover.to().write(out);
            }
            case Request.Events events -> {
                events.span().write(out.number(EVENTS));
                events.from().write(out);
                out.flag(events.wantsPrevious());
            }
            case Request.Compact compact -> out.number(COMPACT).number(compact.revision());
            case Request.Defragment _ -> out.number(DEFRAGMENT);
            default -> out.number(AWAIT_DELETION);
        }
    }

    static Request read(Decoder in) {
        int tag = in.upTo(DEFRAGMENT);
        return tag == RESTRICTED ? readRestricted(in) : read(tag, in);
    }

    private static Request readRestricted(Decoder in) {
        Bytes user = in.bytes();
        List<Bytes> bounds = in.list(Decoder::bytes);
        Request request = read(in.upTo(LIST_LEASES), in);
        for (int i = 1; i < bounds.size(); i++) {
            if (bounds.get(i - 1).compareTo(bounds.get(i)) >= 0) {
                throw Decoder.malformed();
            }
        }
        if (user.isEmpty() || user.size() > Request.KEY_BYTES_MAX || !request.usesLeases()) {
            throw Decoder.malformed();
        }
        return new Request.Restricted(user, new KeyRanges(bounds), request);
    }

    private static Request read(int tag, Decoder in) {
        return switch (tag) {
            case CONTINUE -> new Request.Continue(Selection.read(in), Place.read(in));
            case COUNT -> new Request.Count(KeySpan.read(in), Place.read(in));
            case TURNOVER -> new Request.Turnover(Place.read(in), Place.read(in));
            case EVENTS -> new Request.Events(KeySpan.read(in), Place.read(in), in.flag());
            case COMPACT -> new Request.Compact(in.number());
            case DEFRAGMENT -> new Request.Defragment();
            case AWAIT_DELETION -> new Request.AwaitDeletion();
            case GRANT -> new Request.Grant(in.number(), in.number());
            case REVOKE -> new Request.Revoke(in.number());
            case RENEW -> new Request.Renew(in.number());
            case INSPECT -> new Request.Inspect(in.number(), in.optional(Decoder::bytes));
            case LIST_LEASES -> new Request.ListLeases(in.number());
            case BEGIN_IMPORT -> new Request.BeginImport();
            case IMPORT -> new Request.Import(in.number(), in.list(ResultCodec::readLease), in.list(Entry::read));
            case END_IMPORT -> new Request.EndImport(in.number(), in.number(), in.flag());
            default -> readOperation(tag, in, 0);
        };
    }

    private static Request.Operation readOperation(int tag, Decoder in, int depth) {
        return switch (tag) {
            case RANGE -> new Request.Range(Selection.read(in), in.number());
            case PUT -> new Request.Put(readKey(in), in.bytes(), in.number(), in.flag(), in.flag(), in.flag());
            case DELETE -> new Request.Delete(KeySpan.read(in), in.flag());
            case TXN -> new Request.Txn(in.list(Condition::read), readBranch(in, depth), readBranch(in, depth));
            default -> throw Decoder.malformed();
        };
    }

    /** Reads one branch of a transaction. Its depth is limited, since a stack overflow would stop every node. */
    private static List<Request.Operation> readBranch(Decoder in, int depth) {
        if (depth >= Request.DEPTH_MAX) {
            throw Decoder.malformed();
        }
        return in.list(same -> readOperation(in.upTo(TXN), in, depth + 1));
    }

    private static Bytes readKey(Decoder in) {
        Bytes key = in.bytes();
        if (key.isEmpty() || key.size() > Request.KEY_BYTES_MAX) {
            throw Decoder.malformed();
        }
        return key;
    }
}
