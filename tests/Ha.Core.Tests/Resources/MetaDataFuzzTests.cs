using Ha.Core.Model;
using Ha.Tests;

namespace Ha.Core.Tests.Resources;

/// <summary>Whatever a program says about itself, it is understood or not: never an exception.</summary>
[Trait("Category", Rounds.Category)]
public sealed class MetaDataFuzzTests
{
    private const string Good = """
        <?xml version="1.0"?>
        <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
        <resource-agent name="web" version="1.0">
          <shortdesc lang="en">A web server</shortdesc>
          <parameters>
            <parameter name="port" unique="1" required="1">
              <longdesc>Where it listens &amp; waits</longdesc><content type="integer" default="80"/>
            </parameter>
            <parameter name="mode"><content type="select"><option value="a"/><option value="b"/></content></parameter>
          </parameters>
          <actions><action name="start" timeout="20s"/><action name="monitor" timeout="10" interval="5"/></actions>
        </resource-agent>
        """;

    [Fact]
    public void MutatedMetaData_IsUnderstoodOrNot()
    {
        Assert.NotNull(AgentMetaDataReader.Read(Good).MetaData);
        var random = new Random(Rounds.Seed(20261220));
        for (var round = 0; round < Rounds.Of(2000); round++)
        {
            var reading = AgentMetaDataReader.Read(Mutation.Of(Good, random));
            Assert.True(reading.MetaData is null == reading.Problem is not null, $"round {round}");
        }
    }
}
