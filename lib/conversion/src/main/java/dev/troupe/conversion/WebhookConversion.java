package dev.troupe.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindDefinition.CustomVersions;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.format.ObjectFormats;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.List;

/** Between versions of a custom kind that a webhook converts. */
final class WebhookConversion extends CustomConversion {
    /** A whole collection in one call could be larger than a webhook accepts. */
    private static final int AT_ONCE = 500;

    private final RemoteConverter webhook;

    WebhookConversion(KindDefinition kind, CustomVersions custom, String version, RemoteConverter webhook) {
        super(kind, custom, version);
        this.webhook = webhook;
    }

    @Override
    public boolean isSlow() {
        return true;
    }

    @Override
    public ObjectNode toServed(ObjectNode stored) {
        return converted(List.of(stored), version).getFirst();
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        return converted(List.of(served), kind.version()).getFirst();
    }

    @Override
    public List<ObjectNode> toStored(List<ObjectNode> served) {
        return converted(served, kind.version());
    }

    @Override
    public List<StoredObject> served(List<StoredObject> objects) {
        List<ObjectNode> trees = new ArrayList<>();
        List<Integer> places = new ArrayList<>();
        for (int i = 0; i < objects.size(); i++) {
            if (changes(objects.get(i))) {
                trees.add(objects.get(i).tree());
                places.add(i);
            }
        }
        List<StoredObject> served = new ArrayList<>(objects);
        List<ObjectNode> converted = converted(trees, version);
        for (int i = 0; i < places.size(); i++) {
            StoredObject former = objects.get(places.get(i));
            served.set(
                    places.get(i),
                    StoredObject.of(former.key(), converted.get(i)).at(former.revision()));
        }
        return served;
    }

    /** A call converts many objects; none is needed for those that have the version. */
    private List<ObjectNode> converted(List<ObjectNode> objects, String wanted) {
        String apiVersion = kind.group() + '/' + wanted;
        List<ObjectNode> others = objects.stream()
                .filter(object -> !Json.text(object, "apiVersion").equals(apiVersion))
                .toList();
        List<ObjectNode> changed = new ArrayList<>();
        for (int start = 0; start < others.size(); start += AT_ONCE) {
            changed.addAll(webhook.convert(
                    custom.definition().path("spec").path("conversion"),
                    apiVersion,
                    others.subList(start, Math.min(start + AT_ONCE, others.size()))));
        }
        ObjectFormat format = ObjectFormats.of(custom, wanted);
        List<ObjectNode> all = new ArrayList<>();
        int next = 0;
        for (ObjectNode object : objects) {
            boolean isChanged = next < others.size() && others.get(next) == object;
            ObjectNode result = format.renewed(isChanged ? changed.get(next++) : object);
            format.complete(result);
            all.add(result);
        }
        return all;
    }
}
