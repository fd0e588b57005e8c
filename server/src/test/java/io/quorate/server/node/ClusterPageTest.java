package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.server.browser.Browser;
import io.quorate.server.browser.Tab;
import io.quorate.testing.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page for people in a real browser, through the losses of a cluster. Leaves pictures in {@code target/pages}. */
@Tag("slow")
class ClusterPageTest {

    private static final String STATE = "document.getElementById('state').textContent";
    private static final String REASONS = "document.getElementById('reasons').textContent";

    private static final String NAMESPACES = "document.getElementById('namespaces-table')";
    private static final String EVENTS = "document.getElementById('events').innerText";
    private static final String TOP = "document.getElementById('top')";

    private static final String PLOT_VALUE = "document.querySelector('#plots svg').getAttribute('aria-valuetext')";

    @TempDir
    private Path folder;

    @Test
    void pageReportsTheTruthWhileNodesComeAndGo() throws Exception {
        ExternalProgram.CHROMIUM.require();
        Path profile = Files.createDirectory(folder.resolve("browser"));
        try (TestNodes nodes = TestNodes.replicated(folder, 3, "http.listen=localhost:0", "consensus.engine=raft");
                Browser browser = Browser.start(profile)) {
            write(nodes);
            int first = nodes.awaitLeader();
            int asked = nodes.follower();
            int other = 6 - first - asked;
            try (Tab page =
                    browser.open("http://" + nodes.node(asked).httpAddress().orElseThrow())) {
                page.await(STATE + " === 'Healthy' && " + REASONS + ".startsWith('3 of 3 nodes')");
                page.await("document.title.startsWith('✓ Healthy')");
                page.await(card(first) + ".textContent.includes('leader')");
                page.await(card(other) + ".textContent.includes('behindnothing')");
                page.await("document.querySelectorAll('#plots path').length >= 8");
                page.await("document.querySelectorAll('#events li').length >= 1");
                page.value("document.querySelector('#plots svg').focus()");
                page.press("ArrowLeft");
                page.await(PLOT_VALUE + ".includes(', writes: ') && !" + PLOT_VALUE + ".includes('now')");
                page.press("Escape");
                page.await(PLOT_VALUE + ".startsWith('now, writes: ')");
                page.await(card(asked) + ".textContent.includes('keys100')");
                page.await(TOP + ".textContent.includes('Stored keys: native 100')");
                page.await(TOP + ".textContent.includes('Largest keyskeysize<b>k99</b>')");
                page.await(TOP + ".textContent.includes('Busiest clients')");
                page.await("document.querySelector('.legend .line-bad').nextSibling.data === 'failed: '");
                fits(page, "3-of-3");

                page.value("import('./history.js').then(({ History }) => { const past = new History();"
                        + " past.add({ node: 2, atMillis: [5000], writesPerSecond: [0], epoch:"
                        + " [1], leader: [1] }); window.gap = past.seconds()[0].writes; })");
                page.await("window.gap === null");

                nodes.stop(first);
                TestNodes.await(() -> nodes.leader() != 0);
                page.await(STATE + " === 'Degraded'");
                page.await(REASONS + ".includes('node " + first + " is down since ')");
                page.await(REASONS + ".includes('one more loss stops it')");
                page.await(card(nodes.awaitLeader()) + ".textContent.includes('leader')");
                page.await(card(first) + ".dataset.tone === 'bad'");
                page.await("document.querySelector('#advice code').textContent.includes('quorate')");
                page.value("document.querySelector('#advice button').click()");
                page.await("document.querySelector('#advice button').textContent === 'Copied'");
                page.await("document.querySelectorAll('#plots .mark').length >= 1");
                fits(page, "2-of-3");

                nodes.stop(other);
                page.await(STATE + " === 'No quorum'");
                page.await("document.title.startsWith('✕ No quorum')");
                page.await("document.querySelector('#advice a').textContent.startsWith('Page of')");
                page.await(card(asked) + ".textContent.includes('last contactjust now')");
                page.await("!/behindnothing|candidate/.test(document.getElementById('nodes').textContent)");
                page.await("document.querySelector('.legend .band').nextSibling.data === 'no leader'");
                fits(page, "1-of-3");
                assertThat(page.problems()).isEmpty();

                nodes.stop(asked);
                page.await(STATE + ".endsWith('does not answer')");
                page.await(REASONS + ".includes('all below is as of ')");
            }
        }
    }

    @Test
    void pageFollowsAChangeOfEngine() throws Exception {
        ExternalProgram.CHROMIUM.require();
        try (TestNodes nodes = TestNodes.replicated(
                        folder, 3, "http.listen=localhost:0", "consensus.engine=paxos", "server.admin=local");
                Browser browser = Browser.start(Files.createDirectory(folder.resolve("browser")));
                Tab page = browser.open("http://" + nodes.node(1).httpAddress().orElseThrow());
                KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(1))))) {
            String name = "document.getElementById('name').textContent";
            page.await(name + ".includes('on paxos, generation 0')");

            admin.changeEngine("raft", Map.of(), Set.of());

            page.await(name + ".includes('on raft, generation 1') && " + STATE + " === 'Healthy'");
            page.await("document.getElementById('events').textContent.includes('raft serves')");
            page.await("/term[1-9]last/.test(document.getElementById('nodes').textContent)");
            fits(page, "engine-changed");
            assertThat(page.problems()).isEmpty();
        }
    }

    @Test
    void pagesOfNamespacesReportQuotaAndDeletion() throws Exception {
        ExternalProgram.CHROMIUM.require();
        try (TestNodes nodes = TestNodes.ledByFirst(folder, 3, "http.listen=localhost:0", "consensus.engine=raft");
                Browser browser = Browser.start(Files.createDirectory(folder.resolve("browser")));
                Tab page = browser.open("http://" + nodes.node(2).httpAddress().orElseThrow());
                KvClient shop = KvClient.create(
                        TestNodes.patient(List.of(nodes.address(1))).inNamespace("shop"))) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            namespaces.create("shop", "raft", 1, 2, 3);
            shop.put("default", Bytes.utf8("k"), Bytes.wrap(new byte[2_000])).join();
            namespaces.edit(1, "shop", entry -> entry.setQuotaBytes(1_000));

            page.await(NAMESPACES + ".textContent.includes('Namespace shop has used up its quota of 1000 bytes')");
            page.await(NAMESPACES + ".querySelector('td + td').textContent === 'needs attention'");
            fits(page, "namespaces");
            page.show(390, 900, false);
            assertThat(page.value(NAMESPACES + ".querySelector('a').getClientRects().length"))
                    .isEqualTo("1");

            nodes.stop(3);
            nodes.start(3);
            page.await("/Node 3: started/.test(" + EVENTS + ") && " + REASONS + ".startsWith('3 of 3 nodes')");
            page.await(card(3) + ".textContent.includes('follower')");
            assertEachLeaderIsNamedOnce(page);

            page.navigate(page.value(NAMESPACES + ".querySelector('a').href"));
            page.await(
                    "document.title.includes('namespace shop') && " + card(2) + ".textContent.includes(' of 1.0 kB')");
            assertThat(page.value(card(2) + ".textContent")).doesNotContain("on diskunknown");
            assertThat(page.value("document.querySelector('#name a').pathname")).isEqualTo("/");
            page.await(EVENTS + ".includes('Voters [1, 2, 3]')");
            assertThat(page.value(EVENTS + ".match(/.*oters .*/g).join(';')").split(";", -1))
                    .doesNotHaveDuplicates();
            fits(page, "namespace");
            assertEachLeaderIsNamedOnce(page);

            page.value("Object.defineProperty(document, 'hidden', { value: true, configurable: true })");
            page.await("document.title.startsWith('… Paused')");
            page.value("delete document.hidden");
            page.await("!document.title.includes('Paused')");
            assertThat(page.problems()).isEmpty();

            namespaces.edit(1, "shop", entry -> entry.setEnding(true));
            page.await(STATE + " === 'This namespace was deleted'");
            fits(page, "namespace-deleted");
        }
    }

    private static void assertEachLeaderIsNamedOnce(Tab page) throws InterruptedException {
        page.await(EVENTS + ".includes(' leads term ')");
        assertThat(page.value(EVENTS + ".match(/Node \\d leads term \\d+/g)").split(",", -1))
                .doesNotHaveDuplicates();
    }

    private static void write(TestNodes nodes) {
        List<String> addresses = List.of(nodes.address(1), nodes.address(2), nodes.address(3));
        try (KvClient client = KvClient.create(TestNodes.patient(addresses))) {
            for (int i = 0; i < 100; i++) {
                client.put("default", Bytes.utf8("<b>k" + i + "</b>"), Bytes.wrap(new byte[i]))
                        .join();
            }
        }
    }

    private static String card(int node) {
        return "document.querySelectorAll('.node')[" + (node - 1) + "]";
    }

    /** Nothing is cut off on a phone and on a wide screen, and each has its picture. */
    private static void fits(Tab page, String name) throws IOException {
        for (int width : new int[] {390, 1400}) {
            page.show(width, 900, width == 390);
            assertThat(page.value("document.documentElement.scrollWidth"))
                    .as("%s at %d pixels", name, width)
                    .isEqualTo(String.valueOf(width));
            page.picture(Path.of("target/pages", name + "-" + width + ".png"));
        }
    }
}
