package dev.troupe.placement.device;

/** A device for a request. Its grant does not count if the request is for admin access. */
record Choice(DeviceRequest request, OfferedDevice device, Grant grant) {}
