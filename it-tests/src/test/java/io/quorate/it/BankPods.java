package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stands in for Kubernetes: it gives local processes the environment that the bank's manifest gives its pods, and runs
 * the commands of the guide on loopback.
 */
final class BankPods {

    private static final int PODS = 3;

    private final String guide = Files.readString(Quorate.root().resolve("docs/library/MEMBERS.md"));
    private final List<Integer> ports = UnusedPorts.find(3 * PODS);
    private final Map<String, JsonObject> manifest = new TreeMap<>();
    private String members;

    BankPods() throws IOException {
        String yaml = Files.readString(Quorate.root().resolve("examples/bank/kubernetes.yaml"));
        for (YamlNode document : YamlNode.documentsOf(yaml)) {
            JsonObject object = new Gson().toJsonTree(document.value()).getAsJsonObject();
            manifest.put(object.get("kind").getAsString(), object);
        }
        members = at(manifest.get("ConfigMap"), "data", "members").getAsString();
    }

    private static JsonElement at(JsonElement root, String... path) {
        JsonElement found = root;
        for (String name : path) {
            found = found.getAsJsonObject().get(name);
        }
        return found;
    }

    int httpPort(int pod) {
        return ports.get(PODS + pod - 1);
    }

    private int adminPort(int pod) {
        return ports.get(2 * PODS + pod - 1);
    }

    private String local(String text) {
        return Pattern.compile("bank-(\\d)\\.bank:7100|localhost:710(\\d)")
                .matcher(text)
                .replaceAll(address -> "127.0.0.1:"
                        + ports.get(
                                Integer.parseInt(Objects.requireNonNullElse(address.group(1), address.group(2))) - 1));
    }

    /** The environment of a pod that starts now, with its volume at {@code volume}. */
    Map<String, String> environment(int pod, Path volume) {
        JsonElement container = at(manifest.get("StatefulSet"), "spec", "template", "spec", "containers")
                .getAsJsonArray()
                .get(0);
        Map<String, String> environment = new TreeMap<>();
        for (JsonElement variable : at(container, "env").getAsJsonArray()) {
            JsonElement source = at(variable, "valueFrom");
            String value = source == null
                    ? at(variable, "value").getAsString()
                    : source.toString().contains("pod-index") ? "" + pod : members;
            environment.put(at(variable, "name").getAsString(), value.replace("/data", volume.toString()));
        }
        return environment;
    }

    /** The {@link #environment} with its addresses moved to free ports on loopback. */
    Map<String, String> localEnvironment(int pod, Path volume) {
        Map<String, String> environment = environment(pod, volume);
        environment.replaceAll((name, value) -> switch (value) {
            case "0.0.0.0" -> "127.0.0.1";
            case "8080" -> "" + httpPort(pod);
            case "127.0.0.1:7200" -> "127.0.0.1:" + adminPort(pod);
            default -> local(value);
        });
        return environment;
    }

    /** The first group of a pattern that a whole line of the guide matches. */
    private String inGuide(String pattern) {
        Matcher line = Pattern.compile("(?m)^" + pattern + "$").matcher(guide);
        assertThat(line.find()).as("the guide has " + pattern).isTrue();
        return line.group(1);
    }

    void patchMembers() {
        members = inGuide("kubectl patch configmap bank .*\"members\": \"([^\"]+)\".*");
    }

    /** Runs the guide's {@code quorate} command that begins with these words, at pod 1. */
    void quorate(String words) {
        String line = local(inGuide("quorate (" + words + ".*)"))
                + " --endpoints 127.0.0.1:"
                + adminPort(1)
                + " --timeout 100";
        Quorate.Result result = Quorate.runHere(line.split(" "));
        assertThat(result.exit())
                .as("%s: %s%s", line, result.out(), result.err())
                .isZero();
    }

    /** Posts the guide's request for an operation to an Actuator, and returns the answer. */
    String curl(BankInstance instance, String operation) throws IOException, InterruptedException {
        String path = "/actuator/quorate/" + operation;
        HttpResponse<String> answer =
                instance.post(path, local(inGuide("curl localhost:8081" + path + " --json '(.*)'")));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body();
    }
}
