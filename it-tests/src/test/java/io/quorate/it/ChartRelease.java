package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.ExternalProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The objects that Helm renders from the chart, for the namespace {@code db}. Helm is the program that the variable
 * {@code HELM} names, or else {@code helm} on the path.
 */
record ChartRelease(String name, List<YamlNode> objects) {

    /** @param given as for Helm's {@code --set} */
    static ChartRelease render(String name, String given, Path... files) throws IOException, InterruptedException {
        // Most tests need no users. A test that has some can set the value back.
        String values = "insecure=true," + given;
        Process helm = template(name, values, files)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String yaml = new String(helm.getInputStream().readAllBytes(), UTF_8);
        if (helm.waitFor() != 0) {
            throw new AssertionError(refusal(name, values, files));
        }
        return new ChartRelease(name, YamlNode.documentsOf(yaml));
    }

    /** What Helm says about values that it must refuse. */
    static String refusal(String name, String values, Path... files) throws IOException, InterruptedException {
        Process helm = template(name, values, files).redirectErrorStream(true).start();
        String said = new String(helm.getInputStream().readAllBytes(), UTF_8);
        assertThat(helm.waitFor()).as(values).isNotZero();
        return said;
    }

    private static ProcessBuilder template(String name, String values, Path... files) {
        String chart = Quorate.root().resolve("deploy/helm/quorate").toString();
        ProcessBuilder helm = new ProcessBuilder(
                ExternalProgram.HELM.require(),
                "template",
                name,
                chart,
                "--namespace=db",
                "--kube-version=1.34.0",
                "--set=" + values);
        for (Path file : files) {
            helm.command().add("--values=" + file);
        }
        return helm;
    }

    /** The object of a kind whose name begins with the release's and the suffix. */
    YamlNode object(String kind, String suffix) {
        return objects.stream()
                .filter(object -> object.text("kind").equals(kind))
                .filter(object -> object.text("metadata", "name").startsWith(name + suffix))
                .findFirst()
                .orElseThrow();
    }

    /** The template of the nodes' pods. */
    YamlNode nodeTemplate() {
        return object("StatefulSet", "").at("spec", "template");
    }
}
