using Ha.Agent.Linux.Systemd;
using Ha.Agent.LoadBalancing.Haproxy;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>The paths of an HAProxy come from what <c>systemctl show</c> prints about its unit.</summary>
public sealed class UnitCommandTests
{
    private static readonly UnitState Debian = new("haproxy.service", """
        ExecStart={ path=/usr/sbin/haproxy ; argv[]=/usr/sbin/haproxy -Ws -f $CONFIG $EXTRAOPTS ; ignore_errors=no }
        Environment=CONFIG=/etc/haproxy/haproxy.cfg "EXTRAOPTS=-S /run/haproxy-master.sock"
        EnvironmentFiles=/etc/default/haproxy (ignore_errors=yes)
        EnvironmentFiles=/etc/sysconfig/haproxy (ignore_errors=yes)
        """);

    [Theory]
    [InlineData("#CONFIG=/a.cfg", "/etc/haproxy/haproxy.cfg", "/run/haproxy-master.sock")]
    [InlineData("CONFIG=\"/a.cfg\"", "/a.cfg", "/run/haproxy-master.sock")]
    [InlineData("EXTRAOPTS='-f /conf.d/ \\\n -S /run/m,mode,600'", "/etc/haproxy/haproxy.cfg /conf.d", "/run/m")]
    [InlineData("EXTRAOPTS=-S 127.0.0.1:9999 -- /b.cfg", "/etc/haproxy/haproxy.cfg /b.cfg", null)]
    [InlineData("EXTRAOPTS=", "/etc/haproxy/haproxy.cfg", null)]
    public void EnvironmentFile_OverridesTheUnit(string file, string config, string? socket)
    {
        var command = Expand(file);

        Assert.Equal(["/etc/default/haproxy", "/etc/sysconfig/haproxy"], Debian.EnvironmentFiles);
        Assert.Equal(("/usr/sbin/haproxy", config, socket),
            (command.Program, string.Join(' ', command.ConfigPaths), command.Socket));
    }

    [Fact]
    public void BracedVariable_StaysOneArgument() => Assert.Equal(["-L", "a b", "/etc/a.cfg"],
        UnitCommand.Expand("/haproxy", ["-L", "${PEER}", "$UNSET", "${DIR}/a.cfg"], "\"PEER=a b\" DIR=/etc", [])
            .Arguments.AsEnumerable());

    [Fact]
    public void ArgumentsThatAReloadAdds_DoNotChangeTheCommand()
    {
        var command = Expand("");

        Assert.Equal(command, command.AsRunning(["-sf", "12", "13", "-x", "sockpair@4", .. command.Arguments]));
    }

    [Fact]
    public void Start_NamesTheGeneratedDirectory_BeforeTheFirstService()
    {
        using var bench = new HaproxyBench();
        var (command, generated) = (Expand($"CONFIG={bench.Config}"), bench.Settings.Generated.Directory);
        Assert.Empty(command.MissingArguments());

        bench.Run(Ha.Core.Contracts.OperationKind.Start);

        Assert.Equal(["-f", generated], command.MissingArguments());
        Assert.Empty(Expand($"CONFIG={bench.Config}\nEXTRAOPTS=-f {generated}").MissingArguments());
    }

    private static UnitCommand Expand(string file) =>
        UnitCommand.Expand(Debian.StartProgram, Debian.StartArguments, Debian.Environment, [file]);
}
