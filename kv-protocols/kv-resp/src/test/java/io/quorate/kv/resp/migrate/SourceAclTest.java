package io.quorate.kv.resp.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourceAclTest {

    private static final Bytes HASH = Passwords.sha256(Text.bytes("password"));

    @Test
    void whatCannotBeExpressedIsNamedAndNeverWidened() {
        SourceUsers copied = SourceAcl.of(List.of(
                "user shop on #"
                        + HASH.toHex()
                        + " ~shop:* ~*:cart resetchannels -@all +get +select|0 (~a ~* &* +@all)",
                "user far on nopass ~* db=99 +@all",
                "user boss on nopass ~* &* +@all"));

        assertThat(copied.users())
                .extracting(user -> String.join("; ", Grants.describeRights(user.rights())))
                .containsExactly("read and write redis: prefix 'shop:'; redis commands -@all +get", "role admin");
        assertThat(copied.users().get(0).passwordSha256s()).containsExactly(HASH);
        assertThat(copied.left())
                .extracting(line -> line.replaceAll(": [A-Z].*", ""))
                .containsExactly(
                        "the rule '~*:cart' of user 'shop'",
                        "the rule '+select|0' of user 'shop'",
                        "the rule '(...' of user 'shop'",
                        "user 'far', because of its rule 'db=99'");
        assertThat(copied.advice()).singleElement().asString().contains("boss");
    }

    @Test
    void onlyAWholeUserThatWouldHaveBeenCopiedIsLacking() {
        assertThat(SourceAcl.of(List.of("user far on nopass ~* db=99")).lacksUsers())
                .isTrue();
        assertThat(SourceAcl.of(List.of("user default on nopass db=99")).lacksUsers())
                .isFalse();
        assertThat(SourceAcl.of(List.of("user shop on nopass ~*:cart")).lacksUsers())
                .isFalse();
        assertThat(SourceAcl.of(List.of())).isEqualTo(SourceUsers.NONE);
    }
}
