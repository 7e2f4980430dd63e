using System.Text;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Contracts;
using Ha.Tests;

namespace Ha.Agent.Tests.Haproxy;

/// <summary>Whatever the socket of an HAProxy answers, something is read of it: never an exception.</summary>
[Trait("Category", Rounds.Category)]
public sealed class StatusFuzzTests
{
    private const string Answer = """
        Name: HAProxy
        Version: 2.8.3
        Maxconn: 200
        Pid: 4711
        Uptime_sec: 17

        # pxname,svname,qcur,qmax,scur,smax,slim,stot,bin,bout,dreq,dresp,ereq,econ,eresp,wretr,wredis,status,weight,act,bck,mode,type
        web,FRONTEND,,,1,2,200,17,100,200,0,0,0,,,,,OPEN,,,,http,0
        app,a,0,0,0,1,,9,50,90,,0,,0,0,0,0,UP,100,1,0,http,2
        app,b,0,0,0,1,,8,50,90,,0,,0,0,0,0,MAINT,50,1,0,http,2
        app,BACKEND,0,0,0,1,20,17,100,180,0,0,,0,0,0,0,UP,100,1,0,http,1

        1
        # be_id be_name srv_id srv_name srv_addr srv_op_state srv_admin_state srv_uweight srv_iweight
        3 app 1 a 127.0.0.1 2 0 100 100
        3 app 2 b 127.0.0.1 0 1 50 50

        """;

    private static readonly string[] Pieces =
        [",", ":", "\n", "# ", "\0", "\r", " ", "-1", new('9', 400), new(',', 5000)];

    [Fact]
    public void MutatedAnswers_AreRead()
    {
        var random = new Random(Rounds.Seed(20261220));
        var status = new HaproxyStatus
        {
            Resource = "app", Node = "s1", IsRunning = true, At = DateTimeOffset.UnixEpoch,
            Configuration = new HaproxyConfiguration("/etc/haproxy/haproxy.cfg", null, null, null, null),
        };
        Assert.Equal(2, StatusText.Read(Answer, 1, status).Backends.Single().Servers.Length);
        for (var round = 0; round < Rounds.Of(3000); round++)
        {
            var text = new StringBuilder(Answer);
            for (var edits = random.Next(1, 6); edits > 0; edits--)
            {
                var at = random.Next(text.Length + 1);
                if (random.Next(2) == 0) text.Insert(at, Pieces[random.Next(Pieces.Length)]);
                else text.Remove(at, Math.Min(text.Length - at, random.Next(1, 40)));
            }

            Assert.Equal("app", StatusText.Read(text.ToString(), 1, status).Resource);
            Assert.NotNull(ServerState.Parse(text.ToString()));
        }
    }
}
