package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** The POMs that a release deploys have what Maven Central demands, and need no other module. */
@Tag("slow")
class DeployedPomsTest {

    private static final List<String> REQUIRED = List.of(
            "groupId",
            "artifactId",
            "version",
            "name",
            "description",
            "url",
            "licenses/license/name",
            "licenses/license/url",
            "developers/developer/name",
            "scm/connection",
            "scm/developerConnection",
            "scm/url");

    private static final Map<String, Document> DEPLOYED = new TreeMap<>();

    @BeforeAll
    static void readPoms() throws Exception {
        Map<String, Path> modules = new TreeMap<>(Checkout.modules());
        modules.put("quorate", Checkout.root());
        for (Map.Entry<String, Path> module : modules.entrySet()) {
            Document source = parse(module.getValue().resolve("pom.xml"));
            if (!texts(source, "/project/properties/maven.deploy.skip").contains("true")) {
                DEPLOYED.put(module.getKey(), parse(module.getValue().resolve("target/.flattened-pom.xml")));
            }
        }
    }

    @Test
    void eachIsComplete() {
        DEPLOYED.forEach((module, pom) -> {
            for (String element : REQUIRED) {
                assertThat(texts(pom, "/project/" + element))
                        .as("%s: %s", module, element)
                        .isNotEmpty()
                        .noneMatch(String::isBlank);
            }
            assertThat(pom.getDocumentElement().getTextContent()).as(module).doesNotContain("${");
            assertThat(texts(pom, "/project/parent | //repository")).as(module).isEmpty();
        });
    }

    /** A module without a description would inherit that of the project. */
    @Test
    void eachHasItsOwnDescription() {
        assertThat(DEPLOYED.values())
                .flatMap(pom -> texts(pom, "/project/description"))
                .doesNotHaveDuplicates();
    }

    @Test
    void eachNamesOnlyModulesThatAreDeployed() {
        DEPLOYED.forEach((module, pom) -> assertThat(texts(pom, "//dependency[groupId='io.quorate']/artifactId"))
                .as(module)
                .isSubsetOf(DEPLOYED.keySet()));
    }

    @Test
    void theBomManagesEveryDeployedJar() {
        List<String> expected = new ArrayList<>(List.of("quorate", "quorate-bom"));
        expected.addAll(texts(DEPLOYED.get("quorate-bom"), "//dependency[groupId='io.quorate']/artifactId"));
        assertThat(DEPLOYED.keySet()).containsExactlyInAnyOrderElementsOf(expected);
    }

    private static Document parse(Path pom) throws Exception {
        return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
    }

    private static List<String> texts(Document pom, String path) {
        try {
            NodeList nodes =
                    (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < nodes.getLength(); i++) {
                texts.add(nodes.item(i).getTextContent());
            }
            return texts;
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException(path, e);
        }
    }
}
