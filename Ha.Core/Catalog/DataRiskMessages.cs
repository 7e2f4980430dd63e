namespace Ha.Core.Catalog;

public static class DataRiskMessages
{
    public static Message StorageUnfenced(string resource) => Message.Of(
        $"the storage {resource} has no fencing, so in a partition two nodes can write to it and corrupt it");

    public static Message StorageUnfencedRemedy() => Message.Of(
        $"configure fence devices, or a watchdog with a witness or quorum; if the nodes do not share this storage, set "
        + $"the resource's `safeWithoutFencing`");

    public static Message RoleUnchecked(string service) => Message.Of(
        $"the database service {service} has several servers but does not check their roles, so writes can reach a "
        + $"replica");

    public static Message RoleUncheckedRemedy() => Message.Of(
        $"set `writes` (--writes) to `primary` with a postgresql, mysql or redis check, or use an http check of the "
        + $"cluster manager, such as Patroni's /primary on port 8008; set it to `all` if every server accepts writes, "
        + $"or to `none` if clients only read");
}
