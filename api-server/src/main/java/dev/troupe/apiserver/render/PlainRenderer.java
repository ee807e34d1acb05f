package dev.troupe.apiserver.render;

import dev.troupe.api.Json;
import dev.troupe.apiserver.http.Body;
import dev.troupe.apiserver.resource.ServedResource;
import dev.troupe.protocol.object.StoredObject;

/** Complete objects; the stored bytes if the version is the stored one. */
final class PlainRenderer implements ResponseSerializer {
    private final ServedResource resource;

    PlainRenderer(ServedResource resource) {
        this.resource = resource;
    }

    @Override
    public byte[] object(StoredObject object) {
        if (resource.conversion().changes(object)) {
            return Json.write(resource.conversion().toServed(object.tree()));
        }
        // The result of a dry run has no revision.
        return object.revision() == 0 ? object.body() : object.json();
    }

    @Override
    public Body list(Page page) {
        Page served = served(page);
        String kind = resource.kind().kind() + "List";
        return served.objects().stream().anyMatch(resource.conversion()::changes)
                ? Lists.write(resource.apiVersion(), kind, served, this::object)
                : Lists.writeStored(resource.apiVersion(), kind, served);
    }

    private Page served(Page page) {
        return new Page(
                page.revision(), resource.conversion().served(page.objects()), page.continueToken(), page.remaining());
    }

    @Override
    public byte[] event(StoredObject object, boolean first) {
        return object(object);
    }

    @Override
    public byte[] bookmark(long revision, boolean initialEventsEnd) {
        return Lists.bookmark(resource.apiVersion(), resource.kind().kind(), revision, initialEventsEnd);
    }
}
