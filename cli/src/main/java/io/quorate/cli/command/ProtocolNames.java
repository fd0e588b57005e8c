package io.quorate.cli.command;

import io.quorate.kv.protocol.KvProtocol;
import java.util.Iterator;

/** The names of the available client protocols, for the help and completion of options. */
public final class ProtocolNames implements Iterable<String> {

    @Override
    public Iterator<String> iterator() {
        return KvProtocol.all().names().iterator();
    }
}
