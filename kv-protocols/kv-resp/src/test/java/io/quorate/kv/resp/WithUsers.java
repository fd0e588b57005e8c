package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.TestFrontEnd.Peer;

/** A front end with stored users, and a connection of its administrator. */
public abstract class WithUsers {

    static final String NO_KEY = "-NOPERM this user has no permissions to access one of the keys used as arguments";

    final NodeWithUsers node = new NodeWithUsers();
    final TestFrontEnd frontEnd = new TestFrontEnd(node);
    protected final Peer admin = frontEnd.connect();

    protected void setUser(String name, String rules) {
        assertThat(admin.ask("acl setuser " + name + " " + rules)).isEqualTo("+OK");
    }

    Peer newUser(String name, String rules) {
        setUser(name, "on " + rules);
        return logIn(name);
    }

    protected Peer logIn(String name) {
        Peer peer = frontEnd.connect();
        assertThat(peer.ask("auth " + name + " " + NodeWithUsers.tokenOf(name))).isEqualTo("+OK");
        return peer;
    }

    /** A request that runs a command in a script, without declaring its keys. */
    protected static String inScript(String command) {
        return "eval 'return redis.call(unpack(ARGV))' 0 " + command;
    }
}
